// Launches a search that repeats real actions, and shows the trace of its result.

import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import * as vscode from 'vscode';
import type { Line } from '../../report/reportLines.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { revealRun } from '../editor/moveTimeline.ts';
import { revealSource } from '../editor/revealSource.ts';
import { markAsOwnRun } from '../editor/traceSources.ts';
import {
  type Launcher,
  launchCommand,
  mayRun,
  newPaths,
  prepareLauncher,
  programArguments,
  readReport,
  searchAlone,
} from '../explore/launchSearch.ts';
import { resetOptions } from '../explore/realServers.ts';
import type { Link } from '../explore/resultPage.ts';
import type { SearchDependencies } from '../explore/resultView.ts';
import { plainText } from '../plainText.ts';
import type { Program } from '../program.ts';
import { endCopies, type RunDependencies } from '../runs/startRun.ts';
import { watchFindings } from '../runs/watchFindings.ts';
import { readSettings } from '../settings.ts';
import { confirmRepetition, type Repetition } from './confirmRepetition.ts';

export interface RepetitionLaunch extends Repetition {
  readonly flag: '--duplicate' | '--retry';
  /** The end of the trace's file name. */
  readonly ending: string;
  readonly progress: string;
}

/** Asks the user, and then runs the search. Resolves to null if the user declines, or if it has no result. */
export async function runRepetition<Report>(
  dependencies: SearchDependencies,
  program: Program,
  launch: RepetitionLaunch,
  proposedHosts: readonly string[],
): Promise<{ readonly report: Report; readonly allowedHosts: readonly string[] } | null> {
  const allowedHosts = mayRun() ? await confirmRepetition(program, launch, proposedHosts) : null;
  if (allowedHosts === null) return null;
  const launcher = await prepareLauncher(program, dependencies.context);
  if (launcher === null) return null;

  const report = await searchAlone(() => launchRepetition<Report>(launcher, launch, allowedHosts, dependencies));
  return report === null ? null : { report, allowedHosts };
}

/** Resolves to null if it was canceled before it had a result. @throws Error with the message of the command line */
async function launchRepetition<Report>(
  launcher: Launcher,
  { flag, ending, progress: message }: RepetitionLaunch,
  allowedHosts: readonly string[],
  { activeRuns, log }: RunDependencies,
): Promise<Report | null> {
  const { program } = launcher;
  await endCopies(program, activeRuns);

  const out = newPaths(launcher).trace.replace(/\.ctrace$/, ending);
  const options = [flag, '--out', out, ...allowedHosts.flatMap((host) => ['--allow', host]), ...resetOptions(program)];
  return withCancelableProgress(plainText(program.name), (signal, progress) => {
    progress.report({ message });
    const command = launchCommand(launcher, ['explore', ...options, ...programArguments(program)]);
    // Nobody can type into the program, so it must not wait for that.
    command.child.stdin!.end();
    createInterface(command.child.stderr!).on('line', (line) => log().info(stripVTControlCharacters(line)));
    log().show(true);
    return readReport<Report>(command, signal);
  });
}

export function linkToPlace({ text: label, place }: Line): readonly Link[] {
  return place ? [{ label, follow: () => revealSource(place, undefined, vscode.ViewColumn.One) }] : [];
}

/** Selects the first finding of the rule, which shows its picture. */
export async function showRun(program: Program, file: string, rule: string, dependencies: SearchDependencies): Promise<void> {
  const { panel, timelines } = dependencies;
  const trace = vscode.Uri.file(file);
  markAsOwnRun(trace);
  await revealRun(trace, panel, timelines, true);

  const run = { program, file, isOver: true, visible: Promise.resolve(), ended: Promise.resolve() };
  const findings = await watchFindings(run, readSettings(program.folder?.uri).findings, dependencies);
  const first = findings.find((finding) => finding.rule === rule);
  if (first !== undefined) await timelines.find(trace)?.show({ kind: 'finding', id: first.id }, 1);
}
