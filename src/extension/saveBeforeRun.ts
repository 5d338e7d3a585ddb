// Saves the user's edits before a run, a search or a replay, which all read their code from the disk.

import * as vscode from 'vscode';
import { plainText } from './plainText.ts';

/** VS Code has no event for a save that has failed, so the wait for one needs a limit. */
const otherSaveTimeoutMs = 5000;

/** Resolves to false after naming the files that could not be saved. Nothing may run then, because it would be their old code. */
export async function saveBeforeRun(): Promise<boolean> {
  const edited = vscode.workspace.textDocuments.filter(({ uri, isDirty }) => isDirty && uri.scheme === 'file');
  await Promise.allSettled(edited.map(save));
  const unsaved = edited.filter(({ isDirty }) => isDirty);
  if (unsaved.length === 0) return true;
  const names = plainText(unsaved.map(({ uri }) => vscode.workspace.asRelativePath(uri)).join(', '));
  void vscode.window.showErrorMessage(
    vscode.l10n.t('Could not save {0}, so nothing was run. Save or revert your changes, and try again.', names),
  );
  return false;
}

/** While another save is being prepared, such as that of Auto Save, VS Code refuses this one. The other one then writes the file. */
async function save(document: vscode.TextDocument): Promise<void> {
  await document.save();
  if (!document.isDirty) return;
  const { promise, resolve } = Promise.withResolvers<void>();
  const listener = vscode.workspace.onDidChangeTextDocument(() => document.isDirty || resolve());
  const timer = setTimeout(resolve, otherSaveTimeoutMs);
  await promise;
  clearTimeout(timer);
  listener.dispose();
}
