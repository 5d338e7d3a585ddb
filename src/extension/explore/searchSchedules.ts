// Searches the schedules of a test or a program, and shows the result with its actions.

import { resolve } from 'node:path';
import * as vscode from 'vscode';
import { type FoundFailure, isAllOrdersReport } from '../../model/schedule/report.ts';
import { type PassingOrder, readPassingOrder } from '../../protocol/passingOrder.ts';
import type { Line, Paragraph } from '../../report/reportLines.ts';
import { eventsOf, scheduleSearchReport } from '../../report/scheduleSearch.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { connectSource } from '../editor/connectSource.ts';
import { revealRun } from '../editor/moveTimeline.ts';
import type { OpenedTrace } from '../editor/openedTrace.ts';
import { revealSource } from '../editor/revealSource.ts';
import type { Timelines } from '../editor/timelines.ts';
import { pathOf } from '../pathOf.ts';
import { currentFile, type Program } from '../program.ts';
import { runCommand } from '../runCommand.ts';
import { openWideTimeline } from '../runs/openRunTimeline.ts';
import { programOfSource, testOfTarget } from '../tests/testAtCursor.ts';
import { completeSearchStep } from '../walkthrough.ts';
import { type Exploration, type ExploredProgram, type FailedExploration, moreRuns } from './exploration.ts';
import { recordOutcome } from './recordOutcome.ts';
import { debugFailure, replayFailure } from './repeatFailure.ts';
import { type Link, noteMissingTimeline, outcomeLinks, type ResultContent } from './resultPage.ts';
import type { SearchDependencies } from './resultView.ts';
import { type ExploreRequest, startExploration } from './startExploration.ts';
import { writeRegressionTest } from './writeRegressionTest.ts';

/** `target`: a file or an item of a test controller. Without a line, the cursor applies. */
export async function searchTest(dependencies: SearchDependencies, target: unknown, line: unknown): Promise<void> {
  const test = await testOfTarget(dependencies.context.asAbsolutePath('dist'), target, line);
  if (test) await search({ program: toExplored(test.program, test.file) }, dependencies);
}

export async function searchWholeFile(dependencies: SearchDependencies, target: vscode.Uri): Promise<void> {
  const file = await currentFile(target);
  const program = file && (await programOfSource(dependencies.context.asAbsolutePath('dist'), file));
  if (file && program) await search({ program: toExplored(program, file) }, dependencies);
}

export function searchProgram(dependencies: SearchDependencies, program: Program): Promise<void> {
  return search({ program: toExplored(program, mainFileOf(program)) }, dependencies);
}

async function search(request: ExploreRequest, dependencies: SearchDependencies): Promise<void> {
  const show = (exploration: Exploration, takesFocus: boolean): Promise<void> =>
    dependencies.resultView.show(exploration.program, contentOf(exploration, dependencies), takesFocus);
  let known: Exploration | undefined;
  const onInterim = (next: Exploration): void => {
    void show({ ...next, isRunning: true }, known === undefined);
    known = { ...next, report: { ...next.report, isCanceled: true } };
  };
  // A failure stays, also if the search ends without a report.
  const exploration = await startExploration({ ...request, onInterim }, dependencies.context).finally(
    () => known && void show(known, false),
  );
  if (exploration === null) return;

  const { report } = exploration;
  await show(exploration, known === undefined);
  completeSearchStep('flaky', report);
  void runCommand('refreshRuns');
  if (report.kind === 'failure') await showFailingRun(exploration.program, report.failure.timelines, dependencies);
}

function contentOf(exploration: Exploration, dependencies: SearchDependencies): ResultContent {
  const { report, isRunning } = exploration;
  const failure = report.kind === 'failure' ? report.failure : undefined;
  const events = failure === undefined ? [] : eventsOf(failure.story);
  const linksIn = (line: Line): readonly Link[] => {
    const { text: label, storyIndex = -1, kind } = line;
    if (kind === 'outcome') return outcomeLinks(line, report, (schedule) => showOutcome(exploration, schedule, dependencies));
    const place = events[storyIndex]?.place;
    return place ? [{ label, follow: () => revealSource(place, undefined, vscode.ViewColumn.One) }] : [];
  };
  const paragraphs = scheduleSearchReport(report);
  return {
    paragraphs: isRunning ? interimParagraphs(paragraphs, events.length > 0) : noteMissingTimeline(paragraphs, report),
    actions: [
      ...(failure === undefined ? [] : failureActions({ ...exploration, failure }, isRunning === true, dependencies)),
      ...(isRunning ? [] : furtherSearches(exploration, dependencies)),
    ],
    linksIn,
    output: report.kind === 'alwaysFails' ? report.output : failure?.output,
  };
}

function interimParagraphs(paragraphs: readonly Paragraph[], knowsCause: boolean): readonly Paragraph[] {
  if (knowsCause) return [...paragraphs, [{ text: t('Confirming this cause with more runs…') }]];
  return [paragraphs[0]!, [{ text: t('Looking for its cause…') }]];
}

function failureActions(failed: FailedExploration, isRunning: boolean, dependencies: SearchDependencies): readonly Link[] {
  const { context, debugRuns, timelines } = dependencies;
  const actions: Link[] = [
    { label: t('Debug This Failure'), follow: () => debugFailure(failed, dependencies, debugRuns) },
    { label: t('Replay Schedule'), follow: () => replayFailure(failed, context.asAbsolutePath('dist')) },
  ];
  if (!isRunning) actions.push({ label: t('Write a Regression Test'), follow: () => writeRegressionTest(failed, context.extensionPath) });
  const runs = failed.failure.timelines;
  if (runs === null) return actions;
  const label = runs.passing === null ? t('Open Timeline') : t('Compare with the Passing Run');
  return [...actions, { label, follow: () => showBothRuns(timelines, runs) }];
}

function furtherSearches({ program, seed, runs, strategy, report }: Exploration, dependencies: SearchDependencies): readonly Link[] {
  const searchWith = (label: string, options: Omit<ExploreRequest, 'program'>): Link => ({
    label,
    follow: () => search({ program, ...options }, dependencies),
  });
  const links: Link[] = [];
  if (isAllOrdersReport(report)) {
    if (report.state !== undefined) links.push(searchWith(t('Continue'), { seed, strategy: 'allOrders', continued: report.state }));
    if (report.kind === 'noFailure' && !report.isComplete) links.push(searchWith(t('Try Random Delays'), { strategy: 'delays' }));
  } else {
    if (report.fitsAllOrders) links.push(searchWith(t('Try All Orders'), { strategy: 'allOrders' }));
    if (report.kind === 'noFailure')
      links.push(searchWith(t('Try {0} More', formatCount(moreRuns)), { seed: seed + report.runs, runs: moreRuns, strategy: 'delays' }));
  }
  return [...links, searchWith(t('Search Again'), { seed, runs, strategy })];
}

async function showOutcome(exploration: Exploration, schedule: string, { context, panel, timelines }: SearchDependencies): Promise<void> {
  const trace = await recordOutcome(exploration, schedule, context);
  if (trace) await revealRun(vscode.Uri.file(trace), panel, timelines, true);
}

/** The failing run is in the panel, below the source, and the passing order below it. */
async function showFailingRun(
  { file }: ExploredProgram,
  runs: FoundFailure['timelines'],
  { panel, traces, timelines }: SearchDependencies,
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

async function showBothRuns(timelines: Timelines, { failing, passing }: NonNullable<FoundFailure['timelines']>): Promise<void> {
  await showOrder(timelines, failing, vscode.ViewColumn.Two);
  if (passing === null) return;
  await showOrder(timelines, passing, vscode.ViewColumn.One);
  await runCommand('compareTraces', undefined, [passing, failing].map(vscode.Uri.file));
}

/** Opens a trace, zoomed to the two events whose order decides. */
async function showOrder(timelines: Timelines, file: string, viewColumn: vscode.ViewColumn): Promise<void> {
  const trace = vscode.Uri.file(file);
  await openWideTimeline(trace, { viewColumn, preserveFocus: viewColumn !== vscode.ViewColumn.One });
  await timelines.find(trace)?.show({ kind: 'order', passing: null }, 1);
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
