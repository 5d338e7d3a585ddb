// Replays the schedule of a cluster, as it is or with one more fault, and records its trace.

import { existsSync, writeFileSync } from 'node:fs';
import * as vscode from 'vscode';
import { foreverMs } from '../../model/schedule/faults.ts';
import type { ReplayReport } from '../../model/schedule/report.ts';
import { parseDuration } from '../../model/texts/quantities.ts';
import { claimUnused, removeOwn } from '../../ownFiles/ownFiles.ts';
import type { Variation } from '../../protocol/simulatedRuns.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { argumentsOf } from '../choices.ts';
import type { FailedExploration } from '../explore/exploration.ts';
import { consentOptions, launchCommand, newPaths, prepareLauncher, readReport } from '../explore/launchSearch.ts';
import { choicesOf } from '../fields/programChoices.ts';
import { plainText } from '../plainText.ts';
import { nameOfProgram } from '../runName.ts';
import type { ClusterResult, ToldRun } from './clusterResult.ts';
import { openSchedule } from './openSchedule.ts';
import { faultOf, findSchedule } from './scheduleFiles.ts';

/** `path`: of a schedule, or of its trace. Resolves to null if nothing has run. Rejects if the command line reports an error. */
export async function replaySchedule(
  path: string,
  variation: Variation | null,
  context: vscode.ExtensionContext,
  withVariables: boolean = false,
): Promise<ClusterResult | null> {
  const found = findSchedule(path);
  if (found === null) {
    void vscode.window.showInformationMessage(vscode.l10n.t('To replay this run, its .schedule.json file must be beside the trace.'));
    return null;
  }
  const opened = await openSchedule(found.path);
  const ms = opened === null ? undefined : variation === null ? 0 : await enterDuration(variation);
  const launcher = opened === null || ms === undefined ? null : await prepareLauncher(opened.program, context);
  if (opened === null || ms === undefined || launcher === null) return null;
  const { trace, schedule } = newPaths(launcher);
  const made = [trace, schedule].filter(claimUnused);
  if (found.isCalm) writeFileSync(schedule, JSON.stringify({ ...opened.file, faults: [], failure: null, checksums: [] }), { mode: 0o600 });
  const added = variation === null ? [] : ['--with', JSON.stringify(faultOf(variation, ms))];
  const variables = withVariables
    ? ['--variables', ...argumentsOf(choicesOf(opened.program, context.workspaceState), ['variables-in'])]
    : [];
  const args = [found.isCalm ? schedule : found.path, ...added, ...variables, '--out', schedule, '--trace', trace, ...opened.tail];
  let report: ReplayReport | null = null;
  try {
    report = await withCancelableProgress(plainText(vscode.l10n.t('{0} (replay)', nameOfProgram(opened.program))), (signal) =>
      readReport<ReplayReport>(launchCommand(launcher, ['replay', ...consentOptions(launcher), ...args]), signal),
    );
  } finally {
    if (report === null) for (const file of made) removeOwn(file);
  }
  if (report === null) return null;
  const other = path.endsWith('.ctrace') && existsSync(path) ? path : null;
  return {
    program: opened.program,
    run: { schedule, trace, other, hasFailed: report.failureKind !== null, sentences: report.sentences, doubts: report.doubts },
  };
}

/** In milliseconds. Resolves to undefined if the user cancels. */
async function enterDuration({ kind }: Variation): Promise<number | undefined> {
  if (kind === 'lose' || kind === 'reset') return 0;
  const canLast = kind !== 'repeat';
  const msOf = (text: string): number => (text.trim() === '' && canLast ? foreverMs : (parseDuration(text.trim()) ?? Number.NaN) / 1e6);
  const text = await vscode.window.showInputBox({
    value: kind === 'repeat' ? '100ms' : '1s',
    prompt: !canLast
      ? vscode.l10n.t('How long after the original does the duplicate arrive?')
      : kind === 'delay'
        ? vscode.l10n.t('How long is the message delayed? Leave this empty if it never arrives.')
        : vscode.l10n.t('How long does the fault last? Leave this empty for the rest of the run.'),
    ignoreFocusOut: true,
    validateInput: (value) => (msOf(value) > 0 && msOf(value) <= foreverMs ? null : vscode.l10n.t('Enter a duration such as 500ms or 2s.')),
  });
  return text === undefined ? undefined : msOf(text);
}

/** For the terminal and the debugger of a search of schedules, which stops at the lines of the first and the last sentence. */
export async function asExploration({ schedule, sentences }: ToldRun, context: vscode.ExtensionContext): Promise<FailedExploration | null> {
  const opened = await openSchedule(schedule);
  const launcher = opened && (await prepareLauncher(opened.program, context));
  if (opened === null || launcher === null) return null;
  const { file, program, tail } = opened;
  const none = { english: '', values: [] };
  const eventAt = (at: number) => ({ thread: file.node, lineage: '', text: none, place: sentences.at(at)?.places[0] ?? null });
  const story = { sentence: none, order: [eventAt(0), eventAt(-1)] as const, delays: [] };
  const failure = { error: '', seed: file.seed, story, output: '', file: schedule, timelines: null };
  return { ...launcher, program: { ...program, file: schedule }, runs: 1, seed: file.seed, failure, replayTail: tail };
}
