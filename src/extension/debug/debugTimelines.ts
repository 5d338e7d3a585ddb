// Decides where the timeline of a debugged run is, and when it comes to the front.

import * as vscode from 'vscode';
import { openTimeline } from '../editor/timelineEditor.ts';
import { tabsOf } from '../editor/timelineGroups.ts';
import type { TimelinePanel } from '../editor/timelinePanel.ts';

export class DebugTimelines {
  readonly #panel: TimelinePanel;
  #last: vscode.Uri | null = null;
  /** The traces that have come to the front at a stop. */
  readonly #stopped = new Set<string>();

  constructor(panel: TimelinePanel) {
    this.#panel = panel;
  }

  /** In the panel, unless the user has moved the timeline of the last session to a tab. `isLive`: whether a trace is still recorded. */
  async open(trace: vscode.Uri, isLive: (trace: vscode.Uri) => boolean): Promise<void> {
    const last = this.#last;
    this.#last = trace;
    const viewColumn = last === null || this.#panel.shows(last) ? undefined : tabsOf(last)[0]?.group.viewColumn;
    if (last === null || viewColumn === undefined) {
      await this.#panel.setTrace(trace);
      if (!usesTerminal(vscode.debug.activeDebugSession)) await this.#panel.reveal(true);
      return;
    }
    await openTimeline(trace, { preserveFocus: true, viewColumn });
    const replaced = isLive(last) ? [] : tabsOf(last).filter(({ isPinned }) => !isPinned);
    await vscode.window.tabGroups.close(replaced, true);
  }

  /** Only the first stop covers the Debug Console or the terminal, to which the user may have switched since. */
  async showStop(trace: vscode.Uri): Promise<void> {
    const isFirst = !this.#stopped.has(trace.toString());
    this.#stopped.add(trace.toString());
    if (tabsOf(trace).length > 0 && !this.#panel.shows(trace)) return;
    // The user has closed the view.
    if (!isFirst && this.#panel.trace === null) return;
    await this.#panel.setTrace(trace);
    if (isFirst) await this.#panel.reveal(true);
  }
}

/** The user may be typing into that terminal. */
function usesTerminal(session: vscode.DebugSession | undefined): boolean {
  if (session === undefined) return false;
  return session.type === 'node-terminal' || session.configuration.console === 'integratedTerminal' || usesTerminal(session.parentSession);
}
