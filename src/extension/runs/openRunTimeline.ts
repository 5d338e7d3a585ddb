// Opens the timeline of a new run: in the panel, or in place of the tab of the program's last run.

import * as vscode from 'vscode';
import { hasGeneratedName } from '../../host/traces/tracesFolder.ts';
import { openTimeline } from '../editor/timelineEditor.ts';
import type { TimelinePanel } from '../editor/timelinePanel.ts';
import { pathOf } from '../pathOf.ts';
import { identityOf } from '../program.ts';
import { readRunAt } from '../readRun.ts';
import type { ActiveRun } from './activeRun.ts';

/** Two columns. Lanes need more width than source code. */
const splitLayout = { orientation: 0, groups: [{ size: 0.4 }, { size: 0.6 }] };

/**
 * Keeps the focus where it is. Pinned tabs, renamed traces and runs that are still recorded stay open.
 * @param mayCoverTerminal - false if the user has to type into it
 */
export async function openRunTimeline(run: ActiveRun, panel: TimelinePanel, mayCoverTerminal: boolean = true): Promise<void> {
  const trace = vscode.Uri.file(run.file);
  const { tabGroups } = vscode.window;
  const findReplaced = (): vscode.Tab[] => tabGroups.all.flatMap(({ tabs }) => tabs.filter((tab) => isReplacedBy(tab, run)));
  const sourceColumn = vscode.window.activeTextEditor?.viewColumn;
  const viewColumn = findReplaced().find(({ group }) => group.viewColumn !== sourceColumn)?.group.viewColumn;
  if (viewColumn !== undefined) await openTimeline(trace, { preserveFocus: true, viewColumn });
  else await panel.setTrace(trace).then(() => (mayCoverTerminal ? panel.reveal(true) : undefined));
  // Searched again, because a new editor group invalidates all tab objects.
  await tabGroups.close(findReplaced(), true);
}

/** If this splits the editor area, the timeline gets the larger part. */
export async function openWideTimeline(trace: vscode.Uri, options: vscode.TextDocumentShowOptions): Promise<void> {
  const { tabGroups } = vscode.window;
  const splitsRight = vscode.workspace.getConfiguration('workbench.editor').get('openSideBySideDirection') === 'right';
  const wasSplit = tabGroups.all.length > 1;
  await openTimeline(trace, options);
  if (!wasSplit && splitsRight && tabGroups.all.length === 2) await vscode.commands.executeCommand('vscode.setEditorLayout', splitLayout);
}

function isReplacedBy({ input, isPinned }: vscode.Tab, { file, program }: ActiveRun): boolean {
  if (isPinned || !(input instanceof vscode.TabInputCustom)) return false;
  const path = pathOf(input.uri);
  const manifest = path !== file && hasGeneratedName(path) ? readRunAt(path)?.manifest : null;
  return manifest?.ended !== undefined && identityOf({ args: manifest.command, cwd: manifest.cwd }) === identityOf(program);
}
