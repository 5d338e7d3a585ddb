// Connects the page of a timeline, in a tab or in the panel, to the trace that it shows.

import * as vscode from 'vscode';
import { requestSnapshots } from '../../host/holders/requestSnapshot.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { assertUnreachable } from '../../model/assertUnreachable.ts';
import type { DebugState } from '../../protocol/debugMessages.ts';
import { type DebugRequest, type EditorMessage, isViewMessage, type RunOrigin, type ViewMessage } from '../../protocol/editorMessages.ts';
import { applyNoteChange, storedNotes } from '../../protocol/notes.ts';
import type { CallValues } from '../../protocol/values.ts';
import { actOnNode } from '../clusters/actOnNode.ts';
import { pathOf } from '../pathOf.ts';
import { programOfTrace } from '../program.ts';
import { folderOfProgram, nameOfProject } from '../project.ts';
import type { RecordedSources } from '../recordedSources.ts';
import { runCommand } from '../runCommand.ts';
import { completeStep } from '../walkthrough.ts';
import { savePicture, shareView } from './exportTrace.ts';
import { lookCloserAt } from './lookCloserAt.ts';
import { MarkedLine } from './markedLine.ts';
import { openCpuProfile } from './openCpuProfile.ts';
import { describeOpenError } from './openErrors.ts';
import type { OpenedTrace } from './openedTrace.ts';
import { timelinePage, webviewFolder } from './page.ts';
import { revealRecorded } from './revealSource.ts';
import type { TimelinePlace } from './timelinePlace.ts';
import { Timeline, type Timelines } from './timelines.ts';
import { type DeclaredTitles, timelineTitle } from './timelineTitle.ts';
import { readSources, sourcesAmong } from './traceSources.ts';

const notesKey = 'notes';

/** What a timeline needs from the debugger. */
export interface TimelineDebugger {
  readonly onChange: vscode.Event<void>;
  /** Null if the trace is not being debugged. */
  stateOf(trace: vscode.Uri): DebugState | null;
  handle(trace: vscode.Uri, request: DebugRequest): Promise<void>;
}

/** What a timeline needs to know about the run before its own. */
export interface RunHistory {
  readonly onChange: vscode.Event<void>;
  /** Null for the first run of a program. */
  earlierTrace(trace: vscode.Uri): vscode.Uri | null;
  /** Null if there is nothing to say. */
  describeChanges(trace: vscode.Uri): string | null;
}

interface PageDependencies {
  readonly context: vscode.ExtensionContext;
  readonly timelines: Timelines;
  readonly debug: TimelineDebugger;
  readonly values: { show(timeline: Timeline, values: CallValues | null, sources?: RecordedSources): void };
  readonly titles: DeclaredTitles;
  readonly history: RunHistory;
  readonly log: () => vscode.LogOutputChannel;
}

export type ConnectPage = (trace: OpenedTrace, place: TimelinePlace) => void;

/** Loads the page, and serves it until the place closes. */
export function connectPage(
  { context, timelines, debug, values, titles, history, log }: PageDependencies,
  trace: OpenedTrace,
  place: TimelinePlace,
): void {
  const { webview } = place;
  const { extensionUri, globalState } = context;
  const post = (message: EditorMessage): void => void webview.postMessage(message);
  const timeline = new Timeline(trace.uri, place, post);
  const postDebugState = (): void => post({ kind: 'debug', state: debug.stateOf(trace.uri) });
  const debugListener = debug.onChange(postDebugState);
  const showTitle = (): void => place.showTitle(timelineTitle(trace.uri, titles));
  const titleListener = titles.onChange(showTitle);
  const postChanges = (): void => post({ kind: 'sinceLastRun', text: history.describeChanges(trace.uri) });
  const historyListener = history.onChange(postChanges);
  const markedLine = new MarkedLine();
  let view: number | null = null;

  const attach = (): void => {
    if (view !== null) trace.removeView(view);
    view = trace.addView((event) => {
      if (event.kind === 'response') post({ kind: 'response', channel: event.channel, message: event.message });
      else if (event.kind === 'read') {
        const last = timeline.view ?? timelines.lastView;
        const handedOver = last === null ? null : { view: last, isSameTrace: timeline.view !== null };
        const notes = storedNotes(globalState.get(notesKey));
        post({ kind: 'opened', live: event.live, canStop: trace.isStartedHere, notes, origin: originOf(trace.uri), handedOver });
        values.show(timeline, null);
        postDebugState();
        postChanges();
        timeline.opened();
        showTitle();
      } else {
        post({ kind: 'error', ...describeOpenError(event.code, event.message) });
        timeline.failed();
      }
    });
  };
  const handleMessage = (message: ViewMessage): void => {
    switch (message.kind) {
      case 'ready':
        timeline.loading();
        if (trace.isStarting) post({ kind: 'starting' });
        place.onMeasured?.(message.heightPx, message.windowHeightPx);
        return attach();
      case 'sized':
        return place.onMeasured?.(message.heightPx, message.windowHeightPx);
      case 'reopen':
        return trace.reopen();
      case 'request':
        return view === null ? undefined : trace.request(view, message.channel, message.message);
      case 'close':
        return view === null ? undefined : trace.closeChannel(view, message.channel);
      case 'markLine':
        return void markedLine.show(message.location, readSources(trace), place.column());
      case 'reveal':
        return void revealRecorded(message.location, readSources(trace), place.column());
      case 'shown':
        return timeline.answered(message.id, message);
      case 'copy':
        return void vscode.env.clipboard.writeText(message.text);
      case 'handOver':
        timeline.view = timelines.lastView = message.view;
        return;
      case 'saveNote':
        return void globalState.update(notesKey, applyNoteChange(globalState.get(notesKey), message.change));
      case 'share':
        return void shareView(trace.uri, message.view, context.asAbsolutePath('dist')).catch((error: Error) =>
          vscode.window.showErrorMessage(error.message),
        );
      case 'saveSvg':
        return void savePicture(trace.uri, 'svg', Buffer.from(message.text));
      case 'savePng':
        return void savePicture(trace.uri, 'png', Buffer.from(message.base64, 'base64'));
      case 'openCpuProfile':
        return void openCpuProfile(message.text, context.globalStorageUri);
      case 'actOnNode':
        return actOnNode(pathOf(trace.uri), message.action, message.start);
      case 'vary':
        return void runCommand('varySimulatedRun', trace.uri, message.variation);
      case 'takeStep':
        return void runCommand('takeStep', trace.uri, message.request);
      case 'recordMore':
        return void runCommand('runAgainWith', trace.uri, message.suggestion ?? message.options);
      case 'findFailure':
        return void runCommand('findFailure', trace.uri);
      case 'compareWithLast':
        return compareWithLast(trace.uri, history);
      case 'compare':
        return void runCommand('compareTraces', trace.uri);
      case 'findHolders':
        return void requestSnapshots(runFolderOf(pathOf(trace.uri)), message.pids);
      case 'lookCloser':
        return lookCloserAt(pathOf(trace.uri));
      case 'debugRecording':
        return void runCommand('debugRecording', trace.uri, message);
      case 'stop':
        return void runCommand('stop', trace.uri);
      case 'restart':
      case 'runAgain':
        return void runCommand('runAgain', trace.uri);
      case 'runWithVariables':
        return void runCommand('runWithVariables', trace.uri, message.further);
      case 'showValues': {
        if (message.values !== null) completeStep('why');
        const files = message.values?.files.map(({ file, key }) => ({ path: file, key }));
        return values.show(timeline, message.values, files && sourcesAmong(files, trace.uri));
      }
      case 'exportFormats':
        return void runCommand('exportTrace', trace.uri);
      case 'maximize':
        return void place.toggleMaximized().then(undefined, (error: Error) => log().error(error));
      case 'step':
      case 'addBreakpoint':
        return void debug.handle(trace.uri, message).catch((error: Error) => log().error(error));
      default:
        return assertUnreachable(message);
    }
  };

  webview.options = { enableScripts: true, localResourceRoots: [webviewFolder(extensionUri)] };
  const messageListener = webview.onDidReceiveMessage((message: unknown) => {
    if (isViewMessage(message)) handleMessage(message);
    else log().warn('Ignored an invalid message from the timeline webview.');
  });
  timelines.add(timeline);
  place.onDidClose(() => {
    values.show(timeline, null);
    messageListener.dispose();
    debugListener.dispose();
    titleListener.dispose();
    historyListener.dispose();
    markedLine.dispose();
    if (view !== null) trace.removeView(view);
  });
  webview.html = timelinePage(webview, extensionUri, place.kind);
  // The worker needs about as long as the webview to start.
  trace.prepare();
}

function compareWithLast(trace: vscode.Uri, history: RunHistory): void {
  const earlier = history.earlierTrace(trace);
  void runCommand('compareTraces', trace, earlier === null ? undefined : [earlier, trace]);
}

function originOf(trace: vscode.Uri): RunOrigin | null {
  const program = programOfTrace(trace);
  return program === undefined ? null : { project: nameOfProject(program), folder: folderOfProgram(program) };
}
