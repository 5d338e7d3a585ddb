// Searches for faults that make a cluster fail.

import * as vscode from 'vscode';
import { recordingOptions } from '../../model/contract/runOptions.ts';
import type { FaultsReport } from '../../model/schedule/report.ts';
import { argumentsOf, recordingOf } from '../choices.ts';
import { type Launcher, launchSearch, prepareLauncher, programArguments } from '../explore/launchSearch.ts';
import { choicesOf } from '../fields/programChoices.ts';
import { completeSearchStep } from '../walkthrough.ts';
import type { ClusterChecks, ClusterResult, Search, ToldRun } from './clusterResult.ts';

/** Resolves to null if nothing has run. Rejects if the command line reports an error. */
export async function searchFaults(search: Search, context: vscode.ExtensionContext): Promise<ClusterResult | null> {
  const { program, checks, kinds = [], seed, runs } = search;
  const launcher = await prepareLauncher(program, context);
  if (launcher === null) return null;
  const args = ['--faults', kinds.join() || 'all', ...exploredArguments(launcher, checks)];
  const report = await launchSearch<FaultsReport>(launcher, {
    runs,
    seed,
    args,
    firstMessage: vscode.l10n.t('running the cluster once without injected faults'),
  });
  if (report !== null) completeSearchStep('break', report);
  return report && { program, search: { ...search, report }, run: failingRun(report) };
}

/** The last arguments of `explore`: what it checks and records, and the program. */
export function exploredArguments({ program, context }: Launcher, { invariants, expectations }: ClusterChecks): readonly string[] {
  const choices = choicesOf(program, context.workspaceState);
  const { args } = recordingOf(choices);
  const ofNodes = Object.keys(recordingOptions).filter((option) => recordingOptions[option]!.field !== undefined || option === 'include');
  return [
    ...(invariants === null ? [] : ['--invariants', invariants]),
    ...expectations.flatMap((text) => ['--expect', text]),
    ...argumentsOf(
      choices,
      ofNodes.filter((option) => args.includes(`--${option}`)),
    ),
    ...programArguments(program),
  ];
}

function failingRun(report: FaultsReport): ToldRun | null {
  if (report.kind !== 'failure') return null;
  const { file, timelines, cluster } = report.failure;
  return {
    schedule: file,
    trace: timelines?.failing ?? null,
    other: timelines?.passing ?? null,
    hasFailed: true,
    sentences: cluster!.sentences,
    doubts: report.tried.doubts,
  };
}
