// Runs a program with duplicated requests, and shows the report, the timeline and the findings of that run.

import * as vscode from 'vscode';
import type { DuplicationReport } from '../../model/schedule/duplicationReport.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { duplicationDetails, duplicationHeadline } from '../../report/duplicateSearch.ts';
import type { Line } from '../../report/reportLines.ts';
import type { Link, ResultContent } from '../explore/resultPage.ts';
import type { SearchDependencies } from '../explore/resultView.ts';
import type { Program } from '../program.ts';
import { runCommand } from '../runCommand.ts';
import { duplicatedEnding, nameOfProgram } from '../runName.ts';
import { linkToPlace, type RepetitionLaunch, runRepetition, showRun } from './launchRepetition.ts';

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
  const result = await runRepetition<ReportWithRaces>(dependencies, program, repetitionOf(program), proposedHosts);
  if (result === null) return;

  const { report, allowedHosts } = result;
  const again = { label: vscode.l10n.t('Duplicate Again…'), follow: () => duplicateRequests(dependencies, program, allowedHosts) };
  await dependencies.resultView.show(program, contentOf(report, again));
  void runCommand('refreshRuns');
  await showRun(program, report.trace, 'read-await-write', dependencies);
}

function repetitionOf(program: Program): RepetitionLaunch {
  return {
    flag: '--duplicate',
    ending: duplicatedEnding,
    progress: vscode.l10n.t('duplicating requests. Cancel stops the program and shows the result.'),
    question: vscode.l10n.t('Run {0} and send each request that may write data three times?', nameOfProgram(program)),
    start: vscode.l10n.t('Duplicate Requests'),
    effect: vscode.l10n.t(
      'The server receives two concurrent copies of each such request, and then a third. This repeats real actions, such as payments and emails.',
    ),
    reset: vscode.l10n.t('Your reset command runs first. Nothing undoes the writes afterwards.'),
  };
}

function contentOf(report: ReportWithRaces, again: Link): ResultContent {
  const races = report.findings.map(({ message, place }): Line => ({ text: message, kind: 'item', place }));
  return {
    paragraphs: [[duplicationHeadline(report, races.length)], races, ...duplicationDetails(report)],
    actions: [again],
    linksIn: linkToPlace,
  };
}
