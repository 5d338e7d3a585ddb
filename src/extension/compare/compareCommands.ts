// The command Compare Traces…, and those of the rows of its result.

import { Worker } from 'node:worker_threads';
import * as vscode from 'vscode';
import { translateText } from '../../text/translate.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import type { CommandHandlers } from '../commandTable.ts';
import { revealRecorded } from '../editor/revealSource.ts';
import { showTarget } from '../editor/showTarget.ts';
import type { Timelines } from '../editor/timelines.ts';
import { sourcesAmong } from '../editor/traceSources.ts';
import { workerLimits } from '../editor/workerLimits.ts';
import type { RunsView } from '../runs/runsView.ts';
import { traceFileOf } from '../runs/traceFileOf.ts';
import { readSettings } from '../settings.ts';
import { ComparisonRow, ComparisonView, comparisonRows } from './comparisonTree.ts';
import { pickRuns } from './pickRuns.ts';
import type { ComparedFiles, CompareMessage, CompareRequest, ShownComparison } from './shownComparison.ts';

export function compareCommands(
  context: vscode.ExtensionContext,
  timelines: Timelines,
  runs: RunsView,
): CommandHandlers<'compareTraces' | 'closeComparison' | 'showDifference' | 'showDifferenceSource'> {
  const view = new ComparisonView();
  context.subscriptions.push(view);
  return {
    // The Explorer passes the clicked file, and all selected ones.
    async compareTraces(clicked, selected) {
      const files = await pickRuns(runs, (Array.isArray(selected) && selected.length === 2 ? selected : [clicked]).flatMap(traceFileOf));
      if (files === null) return;
      const comparison = await compareInWorker(context.asAbsolutePath('dist/compareWorker.cjs'), files);
      if (comparison !== null) await view.show(translateText(comparison.headline), comparisonRows(comparison, files, runs));
    },
    closeComparison: () => view.close(),
    showDifference: (row) => showEvidence(timelines, row),
    async showDifferenceSource(row) {
      if (!(row instanceof ComparisonRow) || !row.target?.location) return;
      const sources = sourcesAmong([], vscode.Uri.file(row.target.file));
      await revealRecorded(row.target.location, Promise.resolve(sources), undefined);
    },
  };
}

async function showEvidence(timelines: Timelines, row: unknown): Promise<void> {
  if (!(row instanceof ComparisonRow) || row.target === null) return;
  const { file, bookmark } = row.target;
  const shown = await showTarget(timelines, vscode.Uri.file(file), { kind: 'bookmark', bookmark }, { step: 1, preserveFocus: false });
  if (shown?.total === 0)
    void vscode.window.showInformationMessage(
      vscode.l10n.t('The timeline shows another part of this run. Go to its start, then try again.'),
    );
}

/** Resolves to null if the user cancels. Rejects if a trace can't be read. */
async function compareInWorker(script: string, files: ComparedFiles): Promise<ShownComparison | null> {
  return withCancelableProgress(vscode.l10n.t('Comparing traces'), (signal, progress) => {
    const { ignoredRules } = readSettings(vscode.Uri.file(files.B));
    const worker = new Worker(script, {
      name: 'compare',
      resourceLimits: workerLimits,
      workerData: { files, ignoredRules } satisfies CompareRequest,
    });
    signal.addEventListener('abort', () => void worker.terminate());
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
