// Searches for faults that make a cluster fail, with a notification that shows the progress and can cancel it.

import * as vscode from 'vscode';
import type { ExplorationProgress, ExplorationReport } from '../../model/schedule/report.ts';
import { formatCount } from '../../text/format.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { completeSearchStep } from '../walkthrough.ts';
import type { ClusterResult, Search, ToldRun } from './clusterResult.ts';
import { exploredArguments, newPaths, plainText, prepareSimulator, readReport, startSimulation } from './simulator.ts';

/** Resolves to null if nothing has run. Rejects if the command line reports an error. */
export async function searchFaults(search: Search, context: vscode.ExtensionContext): Promise<ClusterResult | null> {
  const { program, checks, kinds = [], seed, runs } = search;
  const simulator = await prepareSimulator(program, context);
  if (simulator === null) return null;
  const options = [
    '--faults',
    kinds.join() || 'all',
    '--progress',
    '--runs',
    String(runs),
    '--seed',
    String(seed),
    '--out',
    newPaths(simulator).schedule,
  ];
  const report = await withCancelableProgress(plainText(program.name), (signal, shown) => {
    let shownRuns = 0;
    const onProgress = (progress: ExplorationProgress): void => {
      const done = progress.phase === 'exploring' ? progress.runs : shownRuns;
      shown.report({ message: progressText(progress, runs), increment: (100 * (done - shownRuns)) / runs });
      shownRuns = done;
    };
    shown.report({ message: vscode.l10n.t('running it without faults') });
    const simulation = startSimulation(simulator, ['explore', ...options, ...exploredArguments(simulator, checks)], onProgress);
    return readReport<ExplorationReport>(simulation, signal);
  });
  if (report !== null) completeSearchStep('break', report);
  return report && { name: program.name, search: { ...search, report }, run: failingRun(report) };
}

function failingRun(report: ExplorationReport): ToldRun | null {
  if (report.kind !== 'failure') return null;
  const { file, timelines, cluster } = report.failure;
  return {
    schedule: file,
    trace: timelines?.failing ?? null,
    other: timelines?.passing ?? null,
    hasFailed: true,
    sentences: cluster!.sentences,
    doubts: report.tried!.doubts,
  };
}

function progressText({ phase, runs }: ExplorationProgress, maxRuns: number): string {
  if (phase === 'exploring') return vscode.l10n.t('tried {0} of {1} runs', formatCount(runs), formatCount(maxRuns));
  return phase === 'shrinking' ? vscode.l10n.t('found a failure, looking for its cause') : vscode.l10n.t('recording the timelines');
}
