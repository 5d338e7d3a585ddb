// Starts the worker that compares two traces, and waits for its result.

import { Worker } from 'node:worker_threads';
import * as vscode from 'vscode';
import { displayLanguage } from '../displayLanguage.ts';
import { workerLimits } from '../editor/workerLimits.ts';
import { readSettings } from '../settings.ts';
import type { ComparedFiles, CompareMessage, CompareProgress, CompareRequest, ShownComparison } from './shownComparison.ts';

/** Resolves to null if `signal` aborts. Rejects if a trace can't be read. */
export function compareInWorker(
  context: vscode.ExtensionContext,
  files: ComparedFiles,
  signal: AbortSignal,
  onProgress?: (progress: CompareProgress) => void,
): Promise<ShownComparison | null> {
  const { ignoredRules } = readSettings(vscode.Uri.file(files.B));
  const worker = new Worker(context.asAbsolutePath('dist/compareWorker.cjs'), {
    name: 'compare',
    resourceLimits: workerLimits,
    workerData: { files, ignoredRules, ...displayLanguage() } satisfies CompareRequest,
  });
  const cancel = (): void => void worker.terminate();
  signal.addEventListener('abort', cancel);
  return new Promise((resolve, reject) => {
    worker.on('message', (message: CompareMessage) => (message.kind === 'done' ? resolve(message.comparison) : onProgress?.(message)));
    worker.on('error', reject);
    worker.on('exit', () => {
      signal.removeEventListener('abort', cancel);
      resolve(null);
    });
  });
}
