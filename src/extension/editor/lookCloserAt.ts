// Records a running program in full detail for a few seconds.

import * as vscode from 'vscode';
import { describeSystemError } from '../../host/errors.ts';
import { lookCloser } from '../../host/runFolder/lookCloser.ts';
import { readManifest } from '../../host/traces/readRecordedRun.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { defaultLookNs } from '../../model/contract/levels.ts';
import { formatDuration } from '../../text/format.ts';

const messageMs = 5000;

/** @param file - the trace that the run will become. It may be recorded by another window, or by the command line */
export function lookCloserAt(file: string): void {
  const folder = runFolderOf(file);
  try {
    const isFull = readManifest(folder).level === 'full';
    if (!isFull) lookCloser(folder, defaultLookNs);
    const text = isFull
      ? vscode.l10n.t('This run is already recorded in full detail')
      : vscode.l10n.t('Recording in full detail for {0}', formatDuration(defaultLookNs));
    vscode.window.setStatusBarMessage(text, messageMs);
  } catch (error) {
    void vscode.window.showWarningMessage(vscode.l10n.t('Could not record in full detail: {0}.', describeSystemError(error)));
  }
}
