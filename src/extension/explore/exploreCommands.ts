// The commands Make This Test Fail and Make This File Fail, and those of their result.

import * as vscode from 'vscode';
import { orderMarks } from '../../model/schedule/report.ts';
import type { CommandHandler } from '../commandHandler.ts';
import { revealSource } from '../editor/revealSource.ts';
import type { Timelines } from '../editor/timelines.ts';
import { openWideTimeline } from '../runs/openRunTimeline.ts';
import { chooseFile, chooseTest } from './chooseProgram.ts';
import { type ExploredProgram, type FailedExploration, moreRuns } from './exploration.ts';
import { ExplorationView } from './explorationView.ts';
import { debugFailure, replayFailure } from './repeatFailure.ts';
import { eventsOf, type ResultCommand } from './resultPage.ts';
import { type ExploreRequest, startExploration } from './startExploration.ts';
import { writeRegressionTest } from './writeRegressionTest.ts';

export function exploreCommands(
  context: vscode.ExtensionContext,
  timelines: Timelines,
): Readonly<Record<ResultCommand | 'makeTestFail' | 'makeFileFail' | 'closeExploration', CommandHandler>> {
  const view = new ExplorationView();
  context.subscriptions.push(view);
  const dist = context.asAbsolutePath('dist');
  const explore = createExplorer(context, view, timelines);
  const exploreChosen = async (program: ExploredProgram | undefined): Promise<void> => program && explore({ program });
  const forFailure =
    (act: (failed: FailedExploration, argument: unknown) => void | Promise<void>): CommandHandler =>
    async (argument) => {
      if (view.shown?.report.kind === 'failure') await act({ ...view.shown, failure: view.shown.report.failure }, argument);
    };
  return {
    makeTestFail: async (target, line) => exploreChosen(await chooseTest(dist, target, line)),
    makeFileFail: async (target) => exploreChosen(await chooseFile(dist, target)),
    async exploreAgain() {
      if (view.shown !== null) await explore({ program: view.shown.program, seed: view.shown.seed, runs: view.shown.runs });
    },
    async exploreMore() {
      const { shown } = view;
      if (shown !== null) await explore({ program: shown.program, seed: shown.seed + shown.report.runs, runs: moreRuns });
    },
    closeExploration: () => view.close(),
    replayFailure: forFailure((failed) => replayFailure(failed, dist)),
    debugFailure: forFailure((failed) => debugFailure(failed, dist)),
    writeRegressionTest: forFailure((failed) => writeRegressionTest(failed, context.extensionPath)),
    showFailureTimelines: forFailure(async ({ failure }) => {
      await showOrder(timelines, failure.timelines?.failing, vscode.ViewColumn.Two);
      await showOrder(timelines, failure.timelines?.passing, vscode.ViewColumn.One);
    }),
    compareFailure: forFailure(async ({ failure }) => {
      const { passing, failing } = failure.timelines ?? {};
      if (passing && failing)
        await vscode.commands.executeCommand('traceConcurrency.compareTraces', undefined, [passing, failing].map(vscode.Uri.file));
    }),
    showFailureSource: forFailure(async ({ failure }, index) => {
      const place = eventsOf(failure.story)[Number(index)]?.place;
      if (place) await revealSource(place, undefined, vscode.ViewColumn.One);
    }),
  };
}

/** Allows one exploration at a time, because each uses all processors. */
function createExplorer(context: vscode.ExtensionContext, view: ExplorationView, timelines: Timelines) {
  let isRunning = false;
  return async (request: ExploreRequest): Promise<void> => {
    if (isRunning) return void vscode.window.showInformationMessage(vscode.l10n.t('A search for a failure is already running.'));
    isRunning = true;
    const exploration = await startExploration(request, context).finally(() => {
      isRunning = false;
    });
    if (exploration === null) return;
    const { report } = exploration;
    await view.show(exploration);
    void vscode.commands.executeCommand('traceConcurrency.refreshRuns');
    if (report.kind === 'failure') await showFailingRun(timelines, exploration.program, report.failure.timelines?.failing);
  };
}

/** The failing run is in the second column, beside the source. */
async function showFailingRun(timelines: Timelines, { file }: ExploredProgram, failing: string | null | undefined): Promise<void> {
  const viewColumn = vscode.ViewColumn.One;
  const source =
    vscode.window.visibleTextEditors.find((editor) => editor.viewColumn === viewColumn)?.document ??
    (await vscode.workspace.openTextDocument(file));
  await vscode.window.showTextDocument(source, { viewColumn });
  await showOrder(timelines, failing, vscode.ViewColumn.Two);
}

/** Opens a trace, zoomed to the two events whose order decides. */
async function showOrder(timelines: Timelines, file: string | null | undefined, viewColumn: vscode.ViewColumn): Promise<void> {
  if (!file) return;
  const trace = vscode.Uri.file(file);
  await openWideTimeline(trace, { viewColumn, preserveFocus: viewColumn !== vscode.ViewColumn.One });
  await timelines.find(trace)?.show({ kind: 'marks', prefixes: orderMarks }, 1);
}
