// Opens the timeline of a new run, in place of the timelines of the program's earlier runs.

import * as vscode from 'vscode';
import { hasGeneratedName } from '../../host/tracesFolder.ts';
import { columnForTimeline } from '../editor/showTarget.ts';
import { openTimeline } from '../editor/timelineEditor.ts';
import { keyOf } from '../findings/watchFindings.ts';
import type { ActiveRun } from './activeRun.ts';
import { readRunAt } from './readRun.ts';

/** Two columns. Lanes need more width than source code. */
const splitLayout = { orientation: 0, groups: [{ size: 0.4 }, { size: 0.6 }] };

/** Keeps the focus where it is. Pinned tabs, renamed traces and runs that are still recorded stay open. */
export async function openRunTimeline(run: ActiveRun): Promise<void> {
  const { tabGroups } = vscode.window;
  const findReplaced = (): vscode.Tab[] => tabGroups.all.flatMap(({ tabs }) => tabs.filter((tab) => isReplacedBy(tab, run)));
  const sourceColumn = vscode.window.activeTextEditor?.viewColumn;
  const viewColumn = findReplaced().find(({ group }) => group.viewColumn !== sourceColumn)?.group.viewColumn ?? columnForTimeline();
  const splitsRight = vscode.workspace.getConfiguration('workbench.editor').get('openSideBySideDirection') === 'right';
  const wasSplit = tabGroups.all.length > 1;
  await openTimeline(vscode.Uri.file(run.file), { preserveFocus: true, viewColumn });
  if (!wasSplit && splitsRight && tabGroups.all.length === 2) await vscode.commands.executeCommand('vscode.setEditorLayout', splitLayout);
  // Searched again, because a new editor group invalidates all tab objects.
  await tabGroups.close(findReplaced(), true);
}

function isReplacedBy({ input, isPinned }: vscode.Tab, { file, program }: ActiveRun): boolean {
  if (isPinned || !(input instanceof vscode.TabInputCustom)) return false;
  const path = input.uri.fsPath;
  const manifest = path !== file && hasGeneratedName(path) ? readRunAt(path)?.manifest : null;
  return manifest?.ended !== undefined && keyOf({ args: manifest.command, cwd: manifest.cwd }) === keyOf(program);
}
