// The commands that search the schedules of a test or a program, and those of their result.

import { resolve } from 'node:path';
import * as vscode from 'vscode';
import type { FoundFailure } from '../../model/schedule/report.ts';
import { type PassingOrder, readPassingOrder } from '../../protocol/passingOrder.ts';
import { eventsOf } from '../../report/scheduleSearch.ts';
import type { CommandHandler } from '../commandHandler.ts';
import type { DebugRuns } from '../debug/debugRuns.ts';
import { connectSource } from '../editor/connectSource.ts';
import { revealRun } from '../editor/moveTimeline.ts';
import type { OpenedTrace } from '../editor/openedTrace.ts';
import { revealSource } from '../editor/revealSource.ts';
import type { Timelines } from '../editor/timelines.ts';
import { pathOf } from '../pathOf.ts';
import { currentFile, type Program } from '../program.ts';
import { openWideTimeline } from '../runs/openRunTimeline.ts';
import type { RunDependencies } from '../runs/startRun.ts';
import { programOfSource, testOfTarget } from '../tests/testAtCursor.ts';
import { completeSearchStep } from '../walkthrough.ts';
import { type Exploration, type ExploredProgram, type FailedExploration, moreRuns } from './exploration.ts';
import { ExplorationView } from './explorationView.ts';
import { recordOutcome } from './recordOutcome.ts';
import { debugFailure, replayFailure } from './repeatFailure.ts';
import type { ResultCommand } from './resultPage.ts';
import { type ExploreRequest, startExploration } from './startExploration.ts';
import { writeRegressionTest } from './writeRegressionTest.ts';

export function exploreCommands(
  dependencies: RunDependencies,
  timelines: Timelines,
  debugRuns: DebugRuns,
): Readonly<Record<ResultCommand | 'makeTestFail' | 'makeFileFail' | 'closeExploration', CommandHandler>> & {
  readonly exploreProgram: (program: Program) => Promise<void>;
} {
  const { context } = dependencies;
  const view = new ExplorationView(dependencies);
  context.subscriptions.push(view);
  const dist = context.asAbsolutePath('dist');
  const explore = createExplorer(dependencies, view, timelines);
  const exploreChosen = async (program: ExploredProgram | undefined): Promise<void> => program && explore({ program });
  const forFailure =
    (act: (failed: FailedExploration, argument: unknown) => void | Promise<void>): CommandHandler =>
    async (argument) => {
      if (view.shown?.report.kind === 'failure') await act({ ...view.shown, failure: view.shown.report.failure }, argument);
    };
  return {
    makeTestFail: async (target, line) => exploreChosen(await chooseTest(dist, target, line)),
    makeFileFail: async (target) => exploreChosen(await chooseFile(dist, target)),
    exploreProgram: (program) => explore({ program: toExplored(program, mainFileOf(program)) }),
    async exploreAgain() {
      if (view.shown === null) return;
      const { program, seed, runs, triesAllOrders = false } = view.shown;
      await explore({ program, seed, runs, triesAllOrders });
    },
    async exploreAllOrders() {
      if (view.shown !== null) await explore({ program: view.shown.program, triesAllOrders: true });
    },
    async showOutcome(index) {
      const trace = view.shown && (await recordOutcome(view.shown, Number(index), context));
      if (trace) await revealRun(vscode.Uri.file(trace), dependencies.panel, timelines, true);
    },
    async exploreMore() {
      const { shown } = view;
      if (shown !== null) await explore({ program: shown.program, seed: shown.seed + shown.report.runs, runs: moreRuns });
    },
    closeExploration: () => view.close(),
    replayFailure: forFailure((failed) => replayFailure(failed, dist)),
    debugFailure: forFailure((failed) => debugFailure(failed, dependencies, debugRuns)),
    writeRegressionTest: forFailure((failed) => writeRegressionTest(failed, context.extensionPath)),
    showFailureTimelines: forFailure((failed) => showBothRuns(timelines, failed)),
    compareFailure: forFailure(async (failed) => {
      const { passing, failing } = failed.failure.timelines ?? {};
      await showBothRuns(timelines, failed);
      if (passing && failing)
        await vscode.commands.executeCommand('traceConcurrency.compareTraces', undefined, [passing, failing].map(vscode.Uri.file));
    }),
    showFailureSource: forFailure(async ({ failure }, index) => {
      const place = eventsOf(failure.story)[Number(index)]?.place;
      if (place) await revealSource(place, undefined, vscode.ViewColumn.One);
    }),
  };
}

function createExplorer(dependencies: RunDependencies, view: ExplorationView, timelines: Timelines) {
  return async (request: ExploreRequest): Promise<void> => {
    let known: Exploration | undefined;
    const onInterim = (next: Exploration): void => {
      void view.show({ ...next, isRunning: true }, known === undefined);
      known = { ...next, report: { ...next.report, isCanceled: true } };
    };
    // A failure stays, also if the search ends without a report.
    const exploration = await startExploration({ ...request, onInterim }, dependencies.context).finally(
      () => known && void view.show(known, false),
    );
    if (exploration === null) return;
    const { report } = exploration;
    await view.show(exploration, known === undefined);
    completeSearchStep('flaky', report);
    void vscode.commands.executeCommand('traceConcurrency.refreshRuns');
    if (report.kind === 'failure') await showFailingRun(exploration.program, report.failure.timelines, dependencies, timelines);
  };
}

/** The failing run is in the panel, below the source, and the passing order below it. */
async function showFailingRun(
  { file }: ExploredProgram,
  runs: FoundFailure['timelines'],
  { panel, traces }: RunDependencies,
  timelines: Timelines,
): Promise<void> {
  if (vscode.window.visibleTextEditors.length === 0) await vscode.window.showTextDocument(vscode.Uri.file(file));
  if (runs === null) return;
  const trace = vscode.Uri.file(runs.failing);
  await revealRun(trace, panel, timelines, true);
  const passing = runs.passing === null ? null : await passingOrderOf(traces.acquire(vscode.Uri.file(runs.passing)));
  await timelines.find(trace)?.show({ kind: 'order', passing }, 1);
}

/** Null if the trace can't be read. The failing run is then shown alone. */
function passingOrderOf(trace: OpenedTrace): Promise<PassingOrder | null> {
  const { source, load, close } = connectSource(trace);
  return load()
    .then(() => readPassingOrder(source))
    .catch(() => null)
    .finally(close);
}

async function showBothRuns(timelines: Timelines, { failure }: FailedExploration): Promise<void> {
  await showOrder(timelines, failure.timelines?.failing, vscode.ViewColumn.Two);
  await showOrder(timelines, failure.timelines?.passing, vscode.ViewColumn.One);
}

/** Opens a trace, zoomed to the two events whose order decides. */
async function showOrder(timelines: Timelines, file: string | null | undefined, viewColumn: vscode.ViewColumn): Promise<void> {
  if (!file) return;
  const trace = vscode.Uri.file(file);
  await openWideTimeline(trace, { viewColumn, preserveFocus: viewColumn !== vscode.ViewColumn.One });
  await timelines.find(trace)?.show({ kind: 'order', passing: null }, 1);
}

/**
 * Determines what to explore from the arguments of a command: a test, a test file or a program.
 * Like `chooseFile`, shows a message and resolves to undefined if nothing can be run.
 */
async function chooseTest(dist: string, target: unknown, line: unknown): Promise<ExploredProgram | undefined> {
  const test = await testOfTarget(dist, target, line);
  return test && toExplored(test.program, test.file);
}

async function chooseFile(dist: string, target: unknown): Promise<ExploredProgram | undefined> {
  const file = await currentFile(target instanceof vscode.Uri ? target : undefined);
  if (file === null) return undefined;
  const program = await programOfSource(dist, file);
  return program && toExplored(program, file);
}

/** The last source file of a command is its test or its script. One without any, such as an npm script, is defined by its package. */
function mainFileOf({ kind, args, cwd }: Program): vscode.Uri {
  const file = kind === 'program' ? args[0] : args.findLast((word) => /^[^-].*\.[cm]?[jt]sx?$/.test(word));
  return vscode.Uri.file(resolve(cwd, file ?? 'package.json'));
}

/** A file of node:test also runs without `--test`. That saves a process in each run, and one that no debugger can attach to. */
function toExplored(program: Program, file: vscode.Uri): ExploredProgram {
  const args = program.kind === 'command' ? program.args.filter((argument) => argument !== '--test') : program.args;
  return { ...program, args, file: pathOf(file) };
}
