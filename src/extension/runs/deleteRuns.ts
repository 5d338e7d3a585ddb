// The command Delete: moves the traces of runs to the trash, and closes their timelines.

import * as vscode from 'vscode';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { isOwn, removeOwn } from '../../ownFiles/ownFiles.ts';
import { tabsOf } from '../editor/timelineGroups.ts';
import type { ListedRun, RunNode } from '../readRun.ts';
import { nameOfRun } from '../runName.ts';
import type { RunDependencies } from './startRun.ts';

/** Asks once for all of them. A run that this window is still recording stays. */
export async function deleteRuns(rows: readonly RunNode[], { activeRuns, panel }: RunDependencies): Promise<void> {
  const runs = rows.flatMap((row) => (row.kind === 'run' && activeRuns.find(row.run.file) === undefined ? [row.run] : []));
  if (runs.length === 0 || !(await confirm(runs))) return;

  for (const run of runs) {
    const trace = vscode.Uri.file(run.file);
    await vscode.window.tabGroups.close(tabsOf(trace), true);
    if (panel.shows(trace)) await panel.close();
    await moveToTrash(pathOnDisk(run));
  }
}

async function confirm(runs: readonly ListedRun[]): Promise<boolean> {
  const remove = vscode.l10n.t('Delete');
  const message =
    runs.length === 1
      ? vscode.l10n.t('Delete the trace of {0}?', nameOfRun(runs[0]!))
      : vscode.l10n.t('Delete the traces of {0} runs?', runs.length);
  // A name comes from its trace, so the paths are shown too.
  const detail = runs.map(pathOnDisk).join('\n');
  return (await vscode.window.showWarningMessage(message, { modal: true, detail }, remove)) === remove;
}

function pathOnDisk({ kind, file }: ListedRun): string {
  return kind === 'unfinished' ? runFolderOf(file) : file;
}

async function moveToTrash(path: string): Promise<void> {
  try {
    if (isOwn(path)) return await vscode.workspace.fs.delete(vscode.Uri.file(path), { recursive: true, useTrash: true });
  } catch {
    // There may be no trash, for example on a remote machine.
  }
  removeOwn(path);
}
