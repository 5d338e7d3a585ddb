// Fetches the records of a trace id or a time from a store, and opens their merged trace.

import { join, resolve } from 'node:path';
import * as vscode from 'vscode';
import { chooseTracePath } from '../../host/traces/tracePath.ts';
import { makeTracesFolder } from '../../host/traces/tracesFolder.ts';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { isTraceId } from '../../model/contract/traceId.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { pathOf } from '../pathOf.ts';
import { runCommandLine } from '../runCommandLine.ts';

const lastStoreKey = 'lastStore';

export async function pullFromStore(context: vscode.ExtensionContext, dist: string): Promise<void> {
  const title = vscode.l10n.t('Pull from Store');
  const value = context.workspaceState.get(lastStoreKey, '');
  const store = (
    await vscode.window.showInputBox({ title, value, prompt: vscode.l10n.t('The folder of the store, or s3://BUCKET/PREFIX') })
  )?.trim();
  const prompt = vscode.l10n.t('A trace id, or a time such as 2026-11-21T09:15:30Z');
  const wanted = store && (await vscode.window.showInputBox({ title, prompt, ignoreFocusOut: true }))?.trim();
  if (!store || !wanted) return;
  const base = pathOf(vscode.workspace.workspaceFolders?.[0]?.uri ?? context.globalStorageUri);
  makeTracesFolder(join(base, tracesFolderName));
  const out = chooseTracePath(join(base, tracesFolderName, 'pulled.ctrace'), null);
  const location = store.includes('://') ? store : resolve(base, store);
  const args = ['pull', location, isTraceId(wanted.toLowerCase()) ? '--trace-id' : '--at', wanted, '--progress', '-o', out];
  const notices: string[] = [];
  const error = await withCancelableProgress(title, (signal, progress) =>
    runCommandLine(dist, args, signal, (line) => {
      const [, step, done, total] = /^(searching|downloading): (\d+) of (\d+)$/.exec(line) ?? [];
      if (step === 'searching') progress.report({ message: vscode.l10n.t('searching, {0} of {1}', done!, total!) });
      else if (step === 'downloading') progress.report({ message: vscode.l10n.t('downloading, {0} of {1}', done!, total!) });
      else if (line.startsWith('trace-concurrency:')) notices.push(line);
    }),
  );
  if (error === 'cancelled') return;
  if (error !== null) return void vscode.window.showErrorMessage(notices.at(-1) ?? error);
  await context.workspaceState.update(lastStoreKey, store);
  if (notices.length > 0) void vscode.window.showWarningMessage(notices.slice(0, 3).join(' '));
  await vscode.commands.executeCommand('vscode.open', vscode.Uri.file(out));
}
