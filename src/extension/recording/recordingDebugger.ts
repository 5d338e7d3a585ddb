// Debug This Recording: starts VS Code's debugger on a trace, and lets the timeline follow it.

import { basename } from 'node:path';
import * as vscode from 'vscode';
import { isViewMessage, type ViewMessage } from '../../protocol/editorMessages.ts';
import type { RecordingCursor } from '../../protocol/steppingSource.ts';
import type { OpenedTraces } from '../editor/openedTrace.ts';
import { activeTrace } from '../editor/timelineEditor.ts';
import type { Timelines } from '../editor/timelines.ts';
import { sourceAccessOf } from '../editor/traceSources.ts';
import type { RunNode } from '../readRun.ts';
import { runCommand } from '../runCommand.ts';
import { type OpenRecording, openRecording } from './openRecording.ts';
import type { RecordingHost } from './recordingAdapter.ts';

const type = 'trace-concurrency-recording';

interface Debugged extends OpenRecording {
  readonly trace: vscode.Uri;
  session?: vscode.DebugSession;
}

export class RecordingDebugger implements vscode.Disposable {
  readonly #traces: OpenedTraces;
  readonly #timelines: Timelines;
  readonly #registrations: vscode.Disposable;
  /** By the attribute `recording` of their configurations. */
  readonly #debugged = new Map<number, Debugged>();
  #lastId = 0;

  constructor(traces: OpenedTraces, timelines: Timelines) {
    this.#traces = traces;
    this.#timelines = timelines;
    this.#registrations = vscode.Disposable.from(
      vscode.debug.registerDebugAdapterDescriptorFactory(type, { createDebugAdapterDescriptor: (session) => this.#createAdapter(session) }),
      vscode.debug.onDidTerminateDebugSession((session) => session.type === type && this.#end(session.configuration.recording)),
    );
  }

  /** Replaces the session on a recording that is open. `target`: a trace or a run; otherwise the timeline that was used last. */
  async start(target: unknown, start: unknown): Promise<void> {
    const node = target as RunNode | undefined;
    const chosen = target instanceof vscode.Uri ? target : node?.kind === 'run' ? vscode.Uri.file(node.run.file) : null;
    const trace = chosen ?? activeTrace() ?? this.#timelines.newest;
    if (trace === null) return void vscode.window.showInformationMessage(vscode.l10n.t('Open a trace to debug it.'));
    const timeline = this.#timelines.find(trace);
    // The timeline answers with this command, and its selection.
    if (!isStart(start) && timeline?.debugSelection()) return;
    const progress = { location: vscode.ProgressLocation.Window, title: vscode.l10n.t('Debug This Recording') };
    const open = await vscode.window.withProgress(progress, () => openRecording(this.#traces.acquire(trace), isStart(start) ? start : {}));
    if (open !== null) return this.#launch({ ...open, trace });
    void vscode.window.showInformationMessage(
      vscode.l10n.t('This trace has no values to step through. Choose Record More… and select Variables first.'),
    );
  }

  dispose(): void {
    this.#registrations.dispose();
  }

  async #launch(debugged: Debugged): Promise<void> {
    const [{ trace }, id] = [debugged, ++this.#lastId];
    const configuration = {
      type,
      request: 'launch',
      name: basename(trace.path).replaceAll('$', ''),
      recording: id,
      internalConsoleOptions: 'neverOpen',
    };
    let isStarted = false;
    this.#debugged.set(id, debugged);
    try {
      for (const [other, { session }] of this.#debugged)
        if (session !== undefined) await vscode.debug.stopDebugging(session).then(() => this.#end(other));
      // The source would cover a timeline in a tab.
      await runCommand('moveTimelineToPanel', trace);
      // VS Code opens this view by itself only at a breakpoint.
      await vscode.commands.executeCommand('workbench.view.debug');
      isStarted = await vscode.debug.startDebugging(undefined, configuration, { suppressSaveBeforeStart: true });
    } finally {
      if (!isStarted) this.#end(id);
    }
  }

  async #createAdapter(session: vscode.DebugSession): Promise<vscode.DebugAdapterDescriptor> {
    const debugged = this.#debugged.get(session.configuration.recording);
    if (debugged === undefined) throw new Error(vscode.l10n.t('Open a trace to debug it.'));
    debugged.session = session;
    // Most windows never need the adapter and its package.
    const { RecordingAdapter } = await import('./recordingAdapter.ts');
    const host = createHost(debugged.trace, (cursor) => this.#timelines.find(debugged.trace)?.showCursor(cursor));
    return new vscode.DebugAdapterInlineImplementation(new RecordingAdapter(debugged.source, debugged.recording, host));
  }

  #end(id: number): void {
    const debugged = this.#debugged.get(id);
    if (debugged === undefined) return;
    this.#debugged.delete(id);
    this.#timelines.find(debugged.trace)?.showCursor(null);
    debugged.close();
  }
}

/** Menus pass other things as the second argument. */
function isStart(value: unknown): value is ViewMessage & { kind: 'debugRecording' } {
  return isViewMessage(value) && value.kind === 'debugRecording';
}

function createHost(trace: vscode.Uri, onCursor: (cursor: RecordingCursor) => void): RecordingHost {
  return {
    ...sourceAccessOf(trace),
    onCursor,
    onChangedSource: (path) =>
      void vscode.window.showWarningMessage(
        vscode.l10n.t('{0} has changed since it was recorded. The debugger shows the line numbers of the recording.', basename(path)),
      ),
  };
}
