// Searches a cluster for faults, and shows that result or any other simulated run with its actions.

import { basename } from 'node:path';
import * as vscode from 'vscode';
import { checksResults, faultSearchReport } from '../../report/faultSearch.ts';
import type { Line } from '../../report/reportLines.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { revealRun } from '../editor/moveTimeline.ts';
import { revealSource } from '../editor/revealSource.ts';
import { moreRuns } from '../explore/exploration.ts';
import { debugFailure, replayFailure } from '../explore/repeatFailure.ts';
import { type Link, noteMissingTimeline, outcomeLinks, type ResultContent } from '../explore/resultPage.ts';
import type { SearchDependencies } from '../explore/resultView.ts';
import { runCommand } from '../runCommand.ts';
import { chooseSearchAgain } from './chooseSearch.ts';
import type { ClusterResult, Search, ToldRun } from './clusterResult.ts';
import { asExploration, replaySchedule } from './replaySchedule.ts';
import { runParagraphs, sentenceParts } from './runStory.ts';
import { searchFaults } from './searchFaults.ts';

export async function searchAndShow(search: Search, dependencies: SearchDependencies): Promise<void> {
  const result = await searchFaults(search, dependencies.context);
  await showClusterResult(result, dependencies);
  const report = result?.search?.report;
  if (report?.kind !== 'noFailure' || report.isCanceled || report.file === null) return;
  // The run without faults shows what was searched.
  await showReplay(report.file, dependencies);
}

/** Opens the timeline of a schedule, and keeps the page of the result. */
async function showReplay(schedule: string, { context, panel, timelines }: SearchDependencies): Promise<void> {
  const trace = (await replaySchedule(schedule, null, context))?.run?.trace;
  if (trace) await revealRun(vscode.Uri.file(trace), panel, timelines, false);
}

export async function showClusterResult(result: ClusterResult | null, dependencies: SearchDependencies, opensTrace = true): Promise<void> {
  if (result === null) return;
  const { resultView, panel, timelines } = dependencies;
  await resultView.show(result.program, contentOf(result, dependencies));
  void runCommand('refreshRuns');
  if (opensTrace && result.run?.trace) await revealRun(vscode.Uri.file(result.run.trace), panel, timelines, false);
}

function contentOf({ search, run }: ClusterResult, dependencies: SearchDependencies): ResultContent {
  const linksIn = ({ storyIndex }: Line): readonly Link[] =>
    run === null || storyIndex === undefined ? [] : sentenceLinks(run, storyIndex, dependencies);
  if (search === undefined)
    return { paragraphs: runParagraphs(run!), actions: runActions(run!, t('Compare with the Previous Run'), dependencies), linksIn };

  const { report } = search;
  const again = { label: t('Search Again'), follow: () => searchAndShow(search, dependencies) };
  const more = {
    label: t('Try {0} More', formatCount(moreRuns)),
    follow: () => searchAndShow({ ...search, seed: search.seed + report.runs, runs: moreRuns }, dependencies),
  };
  const choose = { label: t('Choose an Invariant…'), follow: () => searchWithOtherChecks(search, dependencies) };
  const further = checksResults(report.tried) ? [more, again] : [choose, more, again];
  return {
    paragraphs: noteMissingTimeline(faultSearchReport(report), report),
    actions: run === null ? further : [...runActions(run, t('Compare with the Passing Run'), dependencies), again],
    linksIn: (line) => (line.kind === 'outcome' ? outcomeLinks(line, report, (file) => showReplay(file, dependencies)) : linksIn(line)),
    output: report.kind === 'failure' ? report.failure.output : undefined,
  };
}

async function searchWithOtherChecks({ program }: Search, dependencies: SearchDependencies): Promise<void> {
  const search = await chooseSearchAgain(dependencies, program);
  if (search !== undefined) await searchAndShow(search, dependencies);
}

function runActions(run: ToldRun, compareLabel: string, dependencies: SearchDependencies): readonly Link[] {
  const { context, debugRuns } = dependencies;
  const { hasFailed, trace, other } = run;
  const debug = async (): Promise<void> => {
    const failed = await asExploration(run, context);
    if (failed !== null) await debugFailure(failed, dependencies, debugRuns);
  };
  const replay = async (): Promise<void> => {
    const failed = await asExploration(run, context);
    if (failed !== null) await replayFailure(failed, context.asAbsolutePath('dist'));
  };
  const actions = [
    { label: hasFailed ? t('Debug This Failure') : t('Debug This Run'), follow: debug },
    { label: t('Replay Schedule'), follow: replay },
    { label: t('Save Schedule As…'), follow: () => saveSchedule(run) },
  ];
  if (trace === null || other === null) return actions;
  return [...actions, { label: compareLabel, follow: () => runCommand('compareTraces', undefined, [other, trace].map(vscode.Uri.file)) }];
}

/** The time of a sentence leads to its event in the Messages view, and each source location to its line. */
function sentenceLinks({ sentences, trace, hasFailed }: ToldRun, at: number, { panel, timelines }: SearchDependencies): readonly Link[] {
  const sentence = sentences[at]!;
  const uri = trace === null ? null : vscode.Uri.file(trace);
  const timeline = () => (uri === null ? undefined : timelines.find(uri));
  const showEvent = async (): Promise<void> => {
    await revealRun(uri!, panel, timelines, false);
    timeline()?.showFault(sentence.atMs * 1e6, hasFailed && at === sentences.length - 1);
  };
  return sentenceParts(sentence, uri !== null).map(({ label, location }) => ({
    label,
    follow: location === undefined ? showEvent : () => revealSource(location, timeline()?.place.column()),
  }));
}

async function saveSchedule({ schedule }: ToldRun): Promise<void> {
  const source = vscode.Uri.file(schedule);
  const folder = vscode.workspace.getWorkspaceFolder(source)?.uri;
  const defaultUri = folder === undefined ? source : vscode.Uri.joinPath(folder, basename(schedule));
  const target = await vscode.window.showSaveDialog({ defaultUri, filters: { [vscode.l10n.t('Schedules')]: ['json'] } });
  if (target !== undefined && target.toString() !== source.toString()) await vscode.workspace.fs.copy(source, target, { overwrite: true });
}
