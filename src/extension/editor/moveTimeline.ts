// The commands that move a timeline between the panel and an editor tab, and the choice between the two.

import * as vscode from 'vscode';
import type { CommandHandlers } from '../commandTable.ts';
import { columnForTimeline } from './showTarget.ts';
import { activeTrace, openTimeline } from './timelineEditor.ts';
import { tabsOf } from './timelineGroups.ts';
import type { TimelinePanel } from './timelinePanel.ts';
import type { Timelines } from './timelines.ts';

/** Shows a trace in the panel, unless it has a tab. Resolves when its timeline can take requests. */
export async function revealRun(trace: vscode.Uri, panel: TimelinePanel, timelines: Timelines, preserveFocus: boolean): Promise<void> {
  await (tabsOf(trace).length > 0 ? openTimeline(trace, { preserveFocus }) : showInPanel(trace, panel, timelines, preserveFocus));
}

async function showInPanel(trace: vscode.Uri, panel: TimelinePanel, timelines: Timelines, preserveFocus: boolean): Promise<void> {
  await panel.setTrace(trace);
  await panel.reveal(preserveFocus);
  await timelines.whenInPanel(trace);
}

/** The new place opens before the old one closes, so that the trace is not read again. */
export function moveCommands(
  panel: TimelinePanel,
  timelines: Timelines,
): CommandHandlers<'moveTimelineToEditor' | 'moveTimelineToPanel' | 'closeTimelinePanel'> {
  return {
    async moveTimelineToEditor() {
      if (panel.trace === null) return;
      await openTimeline(panel.trace, tabsOf(panel.trace).length > 0 ? {} : { viewColumn: columnForTimeline() });
      await panel.close();
    },
    async moveTimelineToPanel(target) {
      const trace = target instanceof vscode.Uri ? target : activeTrace();
      if (trace === null) return;
      await showInPanel(trace, panel, timelines, false);
      await vscode.window.tabGroups.close(tabsOf(trace), true);
    },
    closeTimelinePanel: () => panel.close(),
  };
}
