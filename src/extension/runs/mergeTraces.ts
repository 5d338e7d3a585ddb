// Merges the traces that the user selects, and opens the result.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as vscode from 'vscode';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { chooseTracePath } from '../../host/traces/tracePath.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { pathOf } from '../pathOf.ts';
import { runCommandLine } from '../runCommandLine.ts';
import { nameOfRun } from '../runName.ts';
import type { RunsView } from './runsView.ts';
import { traceFileOf } from './traceFileOf.ts';

/** Asks for the runs unless several are selected. Writes the merged trace beside the first one, and opens it. */
export async function mergeTraces(view: RunsView, dist: string, clicked: unknown, selected: unknown): Promise<void> {
  const given = (Array.isArray(selected) ? selected : [clicked]).flatMap(traceFileOf);
  const files = given.length > 1 ? given : await pickFiles(view, given);
  if (files === undefined) return;
  if (files.length < 2) return void vscode.window.showInformationMessage(vscode.l10n.t('Select at least two runs to merge.'));
  const out = chooseTracePath(join(dirname(files[0]!), 'merged.ctrace'), null);
  const inputs = files.map((file) => (existsSync(file) ? file : runFolderOf(file)));
  const error = await withCancelableProgress(vscode.l10n.t('Merging traces'), (signal) =>
    runCommandLine(dist, ['merge', ...inputs, '-o', out], signal),
  );
  if (error === null) await vscode.commands.executeCommand('vscode.open', vscode.Uri.file(out));
  else if (error !== 'cancelled') void vscode.window.showErrorMessage(error);
}

/** Undefined if the user cancels. */
async function pickFiles(view: RunsView, given: readonly string[]): Promise<readonly string[] | undefined> {
  const title = vscode.l10n.t('Merge Traces');
  const items = view.all().map((run) => ({
    file: run.file,
    label: nameOfRun(run),
    description: [run.manifest?.machine.hostname, view.getTreeItem({ kind: 'run', run }).description].filter(Boolean).join(' · '),
    picked: given.includes(run.file),
  }));
  const browse = { file: '', label: vscode.l10n.t('Browse…'), alwaysShow: true };
  const placeHolder = vscode.l10n.t('Select the runs to merge');
  const picked = await vscode.window.showQuickPick([...items, browse], { title, placeHolder, canPickMany: true, matchOnDescription: true });
  if (picked === undefined) return undefined;
  const files = [...given.filter((file) => !items.some((item) => item.file === file)), ...picked.flatMap(({ file }) => file || [])];
  if (!picked.includes(browse)) return files;
  const more = await vscode.window.showOpenDialog({
    title,
    canSelectMany: true,
    filters: { [vscode.l10n.t('Concurrency traces')]: ['ctrace'] },
  });
  return more && [...new Set([...files, ...more.map(pathOf)])];
}
