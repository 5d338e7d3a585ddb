// Runs a program with duplicated requests, and shows the report, the timeline and the findings of that run.

import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import * as vscode from 'vscode';
import type { DuplicationReport } from '../../model/schedule/duplicationReport.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { duplicationDetails, duplicationHeadline } from '../../report/duplicateSearch.ts';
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
import type { Link, ResultContent } from '../explore/resultPage.ts';
import type { SearchDependencies } from '../explore/resultView.ts';
import { plainText } from '../plainText.ts';
import type { Program } from '../program.ts';
import { runCommand } from '../runCommand.ts';
import { duplicatedEnding } from '../runName.ts';
import { endCopies, type RunDependencies } from '../runs/startRun.ts';
import { watchFindings } from '../runs/watchFindings.ts';
import { readSettings } from '../settings.ts';
import { confirmDuplication } from './confirmDuplication.ts';

/** The JSON of the command line. */
interface ReportWithRaces extends DuplicationReport {
  readonly findings: readonly { readonly message: string; readonly place: SourceLocation | null }[];
}

/** This is not a command, so that no key, task or link can name a program for it. */
export async function duplicateRequests(
  dependencies: SearchDependencies,
  program: Program,
  proposedHosts: readonly string[] = [],
): Promise<void> {
  const allowedHosts = mayRun() ? await confirmDuplication(program, proposedHosts) : null;
  if (allowedHosts === null) return;
  const launcher = await prepareLauncher(program, dependencies.context);
  if (launcher === null) return;

  const report = await searchAlone(() => launchDuplication(launcher, allowedHosts, dependencies));
  if (report === null) return;

  const again = { label: vscode.l10n.t('Duplicate Again…'), follow: () => duplicateRequests(dependencies, program, allowedHosts) };
  await dependencies.resultView.show(program, contentOf(report, again));
  void runCommand('refreshRuns');
  await showRun(program, report.trace, dependencies);
}

function contentOf(report: ReportWithRaces, again: Link): ResultContent {
  const races = report.findings.map(({ message, place }): Line => ({ text: message, kind: 'item', place }));
  return {
    paragraphs: [[duplicationHeadline(report, races.length)], races, ...duplicationDetails(report)],
    actions: [again],
    linksIn: ({ text: label, place }) => (place ? [{ label, follow: () => revealSource(place, undefined, vscode.ViewColumn.One) }] : []),
  };
}

/** Resolves to null if it was canceled before the program had started. @throws Error with the message of the command line */
async function launchDuplication(
  launcher: Launcher,
  allowedHosts: readonly string[],
  { activeRuns, log }: RunDependencies,
): Promise<ReportWithRaces | null> {
  const { program } = launcher;
  await endCopies(program, activeRuns);

  const out = newPaths(launcher).trace.replace(/\.ctrace$/, duplicatedEnding);
  const options = ['--duplicate', '--out', out, ...allowedHosts.flatMap((host) => ['--allow', host]), ...resetOptions(program)];
  return withCancelableProgress(plainText(program.name), (signal, progress) => {
    progress.report({ message: vscode.l10n.t('duplicating requests. Cancel stops the program and shows the result.') });
    const command = launchCommand(launcher, ['explore', ...options, ...programArguments(program)]);
    // Nobody can type into the program, so it must not wait for that.
    command.child.stdin!.end();
    createInterface(command.child.stderr!).on('line', (line) => log().info(stripVTControlCharacters(line)));
    log().show(true);
    return readReport<ReportWithRaces>(command, signal);
  });
}

/** Selects the first race, which shows its picture. */
async function showRun(program: Program, file: string, dependencies: SearchDependencies): Promise<void> {
  const { panel, timelines } = dependencies;
  const trace = vscode.Uri.file(file);
  markAsOwnRun(trace);
  await revealRun(trace, panel, timelines, true);

  const run = { program, file, isOver: true, visible: Promise.resolve(), ended: Promise.resolve() };
  const findings = await watchFindings(run, readSettings(program.folder?.uri).findings, dependencies);
  const race = findings.find(({ rule }) => rule === 'read-await-write');
  if (race !== undefined) await timelines.find(trace)?.show({ kind: 'finding', id: race.id }, 1);
}
