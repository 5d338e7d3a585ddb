// Runs a comparison in a worker thread, with a notification that shows its progress and can cancel it.

import { Worker } from 'node:worker_threads';
import * as vscode from 'vscode';
import { readSettings } from '../settings.ts';
import type { ComparedFiles, CompareMessage, CompareRequest, ShownComparison } from './shownComparison.ts';

/** Resolves to null if the user cancels. Rejects if a trace can't be read. */
export async function compareInWorker(script: string, files: ComparedFiles): Promise<ShownComparison | null> {
  const options = { location: vscode.ProgressLocation.Notification, title: vscode.l10n.t('Comparing traces'), cancellable: true };
  return vscode.window.withProgress(options, (progress, token) => {
    const { ignoredRules } = readSettings(vscode.Uri.file(files.B));
    const worker = new Worker(script, { name: 'compare', workerData: { files, ignoredRules } satisfies CompareRequest });
    token.onCancellationRequested(() => void worker.terminate());
    return new Promise<ShownComparison | null>((resolve, reject) => {
      worker.on('message', (message: CompareMessage) => {
        if (message.kind === 'done') resolve(message.comparison);
        else if (message.kind === 'reading') progress.report({ message: vscode.l10n.t('reading run {0}', message.run) });
        else progress.report({ message: vscode.l10n.t('aligning the runs') });
      });
      worker.on('error', reject);
      worker.on('exit', () => resolve(null));
    });
  });
}
