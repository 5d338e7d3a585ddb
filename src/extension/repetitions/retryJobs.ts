// Runs the search for jobs that are unsafe to run twice, and shows its report and the attempts of the first unsafe job.

import * as vscode from 'vscode';
import { defaultRetryRuns, type RetryReport } from '../../model/schedule/retryReport.ts';
import { retryParagraphs } from '../../report/retrySearch.ts';
import type { Link } from '../explore/resultPage.ts';
import type { SearchDependencies } from '../explore/resultView.ts';
import type { Program } from '../program.ts';
import { runCommand } from '../runCommand.ts';
import { nameOfProgram, retriedEnding } from '../runName.ts';
import { linkToPlace, type RepetitionLaunch, runRepetition, showRun } from './launchRepetition.ts';

/** This is not a command, so that no key, task or link can name a program for it. */
export async function retryJobs(dependencies: SearchDependencies, program: Program, proposedHosts: readonly string[] = []): Promise<void> {
  const result = await runRepetition<RetryReport>(dependencies, program, repetitionOf(program), proposedHosts);
  if (result === null) return;

  const { report, allowedHosts } = result;
  const attempts = report.jobs.flatMap(({ name, trace }): Link[] => {
    const follow = (): Promise<void> => showRun(program, trace!, 'repeated-job', dependencies);
    return trace === undefined ? [] : [{ label: vscode.l10n.t('Show the Attempts of {0}', name), follow }];
  });
  const again = { label: vscode.l10n.t('Search Again…'), follow: () => retryJobs(dependencies, program, allowedHosts) };
  await dependencies.resultView.show(program, { paragraphs: retryParagraphs(report), actions: [again, ...attempts], linksIn: linkToPlace });
  void runCommand('refreshRuns');
  await attempts[0]?.follow();
}

function repetitionOf(program: Program): RepetitionLaunch {
  return {
    flag: '--retry',
    ending: retriedEnding,
    progress: vscode.l10n.t('running jobs twice. Cancel shows what is known by then.'),
    question: vscode.l10n.t('Run {0} up to {1} times, and let its jobs run again?', nameOfProgram(program), defaultRetryRuns),
    start: vscode.l10n.t('Run Jobs Twice'),
    effect: vscode.l10n.t(
      'The first job of each kind in each test loses the responses to its writes and calls, and runs again. The command and its real actions, such as payments and emails, run many times.',
    ),
    reset: vscode.l10n.t('Your reset command runs before each run. Nothing undoes the writes of the last one.'),
  };
}
