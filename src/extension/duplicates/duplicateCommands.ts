// Runs a program with duplicated requests, and shows the report, the timeline and the findings of that run.

import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import * as vscode from 'vscode';
import { withCancelableProgress } from '../cancelableProgress.ts';
import type { CommandHandler } from '../commandHandler.ts';
import { revealRun } from '../editor/moveTimeline.ts';
import { revealSource } from '../editor/revealSource.ts';
import type { Timelines } from '../editor/timelines.ts';
import { markAsOwnRun } from '../editor/traceSources.ts';
import { ResultView } from '../explore/explorationView.ts';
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
import { plainText } from '../plainText.ts';
import type { Program } from '../program.ts';
import { duplicatedEnding } from '../runName.ts';
import { endCopies, type RunDependencies } from '../runs/startRun.ts';
import { watchFindings } from '../runs/watchFindings.ts';
import { readSettings } from '../settings.ts';
import { confirmDuplication } from './confirmDuplication.ts';
import { type Duplication, duplicationPage, duplicationPageCommands, type ReportWithRaces } from './duplicationPage.ts';

interface DuplicateCommands {
  /** It is no command, so that no key, task or link can name a program for it. */
  readonly duplicateRequests: (program: Program) => Promise<void>;
  readonly duplicateAgain: CommandHandler;
  readonly showRaceSource: CommandHandler;
  readonly closeDuplicates: CommandHandler;
}

export function duplicateCommands(dependencies: RunDependencies, timelines: Timelines): DuplicateCommands {
  const { context } = dependencies;
  const view = new ResultView<Duplication>(
    { viewId: 'traceConcurrency.duplicates', commands: duplicationPageCommands, kindOf: () => 'report', pageOf: duplicationPage },
    dependencies,
  );
  context.subscriptions.push(view);

  async function duplicate(program: Program, proposedHosts: readonly string[]): Promise<void> {
    const allowedHosts = mayRun() ? await confirmDuplication(program, proposedHosts) : null;
    if (allowedHosts === null) return;
    const launcher = await prepareLauncher(program, context);
    if (launcher === null) return;

    const report = await searchAlone(() => launchDuplication(launcher, allowedHosts, dependencies));
    if (report === null) return;

    await view.show({ program, allowedHosts, report });
    void vscode.commands.executeCommand('traceConcurrency.refreshRuns');
    await showRun(program, report.trace, dependencies, timelines);
  }

  return {
    duplicateRequests: (program) => duplicate(program, []),
    async duplicateAgain() {
      if (view.shown !== null) await duplicate(view.shown.program, view.shown.allowedHosts);
    },
    async showRaceSource(index) {
      const place = view.shown?.report.findings[Number(index)]?.place;
      if (place) await revealSource(place, undefined, vscode.ViewColumn.One);
    },
    closeDuplicates: () => view.close(),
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
async function showRun(program: Program, file: string, dependencies: RunDependencies, timelines: Timelines): Promise<void> {
  const trace = vscode.Uri.file(file);
  markAsOwnRun(trace);
  await revealRun(trace, dependencies.panel, timelines, true);

  const run = { program, file, isOver: true, visible: Promise.resolve(), ended: Promise.resolve() };
  const findings = await watchFindings(run, readSettings(program.folder?.uri).findings, dependencies);
  const race = findings.find(({ rule }) => rule === 'read-await-write');
  if (race !== undefined) await timelines.find(trace)?.show({ kind: 'finding', id: race.id }, 1);
}
