// The custom editor for `.ctrace` files: connects a webview to the trace that it shows.

import * as vscode from 'vscode';
import { assertUnreachable } from '../../model/assertUnreachable.ts';
import { type EditorMessage, isViewMessage, type ViewMessage } from '../../protocol/editorMessages.ts';
import { completeStep } from '../walkthrough.ts';
import { describeOpenError } from './openErrors.ts';
import type { OpenedTrace } from './openedTrace.ts';
import type { OpenedTraces } from './openedTraces.ts';
import { timelinePage, webviewFolder } from './page.ts';
import { revealSource } from './revealSource.ts';
import { Timeline, type Timelines } from './timelines.ts';
import { timelineTitle } from './timelineTitle.ts';

export const timelineViewType = 'traceConcurrency.timeline';

/** Opens the timeline of a trace, which may still be recorded. Without `viewColumn`, reveals an existing tab if there is one. */
export async function openTimeline(trace: vscode.Uri, options: vscode.TextDocumentShowOptions = {}): Promise<void> {
  const viewColumn = options.viewColumn ?? columnOf(trace) ?? vscode.ViewColumn.Active;
  await vscode.commands.executeCommand('vscode.openWith', trace, timelineViewType, { preview: false, ...options, viewColumn });
}

/** The column in which the timeline is open. Prefers the active editor group. */
function columnOf(trace: vscode.Uri): vscode.ViewColumn | undefined {
  const { activeTabGroup, all } = vscode.window.tabGroups;
  const shows = ({ input }: vscode.Tab): boolean =>
    input instanceof vscode.TabInputCustom && input.viewType === timelineViewType && input.uri.toString() === trace.toString();
  return [activeTabGroup, ...all].find(({ tabs }) => tabs.some(shows))?.viewColumn;
}

/** The trace of the active tab; null if the tab is not a timeline. */
export function activeTrace(): vscode.Uri | null {
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  return input instanceof vscode.TabInputCustom && input.viewType === timelineViewType ? input.uri : null;
}

export class TimelineEditor implements vscode.CustomReadonlyEditorProvider<OpenedTrace> {
  readonly #extension: vscode.Uri;
  readonly #traces: OpenedTraces;
  readonly #timelines: Timelines;
  readonly #log: () => vscode.LogOutputChannel;

  constructor(extension: vscode.Uri, traces: OpenedTraces, timelines: Timelines, log: () => vscode.LogOutputChannel) {
    this.#extension = extension;
    this.#traces = traces;
    this.#timelines = timelines;
    this.#log = log;
  }

  openCustomDocument(uri: vscode.Uri): OpenedTrace {
    return this.#traces.acquire(uri);
  }

  resolveCustomEditor(trace: OpenedTrace, panel: vscode.WebviewPanel): void {
    const { webview } = panel;
    const post = (message: EditorMessage): void => void webview.postMessage(message);
    const timeline = new Timeline(trace.uri, panel, post);
    let view: number | null = null;

    const attach = (): void => {
      if (view !== null) trace.removeView(view);
      view = trace.addView({
        read(live) {
          post({ kind: 'opened', live });
          timeline.opened();
          panel.title = timelineTitle(trace.uri);
          completeStep('read');
        },
        unreadable(code, message) {
          post({ kind: 'error', ...describeOpenError(code, message) });
          timeline.failed();
        },
        answer: (channel, message) => post({ kind: 'response', channel, message }),
      });
    };
    const handleMessage = (message: ViewMessage): void => {
      switch (message.kind) {
        case 'ready':
          return attach();
        case 'reopen':
          return trace.reopen();
        case 'request':
          return view === null ? undefined : trace.request(view, message.channel, message.message);
        case 'close':
          return view === null ? undefined : trace.closeChannel(view, message.channel);
        case 'reveal':
          return void revealSource(message.location, panel.viewColumn);
        case 'shown':
          return timeline.answered(message.id, message);
        case 'copy':
          return void vscode.env.clipboard.writeText(message.text);
        default:
          return assertUnreachable(message);
      }
    };

    webview.options = { enableScripts: true, localResourceRoots: [webviewFolder(this.#extension)] };
    webview.onDidReceiveMessage((message: unknown) => {
      if (isViewMessage(message)) handleMessage(message);
      else this.#log().warn('Ignored an invalid message from the timeline webview.');
    });
    this.#timelines.add(timeline);
    panel.onDidDispose(() => {
      if (view !== null) trace.removeView(view);
    });
    webview.html = timelinePage(webview, this.#extension);
  }
}
