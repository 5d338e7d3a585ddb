// The command Find a Failure: decides whether to search the schedules of a program or the faults of a cluster, or to repeat requests or jobs.

import { resolve } from 'node:path';
import * as vscode from 'vscode';
import { isSimulated } from '../../model/stored/machine.ts';
import type { Overview } from '../../protocol/timelineSource.ts';
import { valuesOf } from '../choices.ts';
import { hasNodes, hasSavedCluster, isWholeSystem } from '../clusters/pickCluster.ts';
import { activeTrace } from '../editor/timelineEditor.ts';
import type { SearchDependencies } from '../explore/resultView.ts';
import { searchProgram, searchTest, searchWholeFile } from '../explore/searchSchedules.ts';
import { chooseSearch } from '../faults/chooseSearch.ts';
import { searchAndShow } from '../faults/showClusterResult.ts';
import { choicesOf } from '../fields/programChoices.ts';
import { isServer } from '../lenses/isServer.ts';
import { pathOf } from '../pathOf.ts';
import { plainText } from '../plainText.ts';
import { identityOf, isSource, type Program, programOfFile, programOfRun, programOfTrace } from '../program.ts';
import { readRunAt } from '../readRun.ts';
import { programToRepeat, showNoCommand } from '../runs/runAgain.ts';
import { readOverview } from '../runs/runAgainMenu.ts';
import type { RunDependencies } from '../runs/startRun.ts';
import { traceFileOf } from '../runs/traceFileOf.ts';
import { appOf } from '../subproject.ts';
import { needsRunner, programOfSource, testOfTarget } from '../tests/testAtCursor.ts';
import { findWorkspaceFile } from '../workspaceFile.ts';
import { offerRepetitions, repetitions, type UsualSearch } from './offerRepetitions.ts';

/**
 * @param target - a run, a source file, a test, or `cluster`. Without one, the active editor or else the run in the panel
 * @param detail - the line of a lens. The Explorer and the title of an editor pass other values, and mean the whole file
 */
export async function findFailure(dependencies: SearchDependencies, target: unknown, detail: unknown): Promise<void> {
  if (target === 'cluster') return searchCluster(dependencies, null);
  if ((target as Partial<vscode.TestItem> | undefined)?.uri !== undefined) return searchTest(dependencies, target, undefined);

  const [given] = traceFileOf(target).map(vscode.Uri.file);
  const file = target instanceof vscode.Uri ? target : vscode.window.activeTextEditor?.document.uri;
  const trace = given ?? (target === undefined ? activeTrace() : null);
  if (trace !== null) return searchRun(dependencies, trace);
  if (file !== undefined && isSource(file)) return searchFile(dependencies, file, detail);
  const shown = dependencies.panel.trace;
  return shown === null ? searchCluster(dependencies, null) : searchRun(dependencies, shown);
}

async function searchFile(dependencies: SearchDependencies, file: vscode.Uri, detail: unknown): Promise<void> {
  const document = await vscode.workspace.openTextDocument(file);
  if (needsRunner(document)) return searchTestFile(dependencies, file, detail);

  // Only a run shows whether a file starts a cluster.
  const program = programOfFile(file);
  const shown = dependencies.panel.trace;
  const shownProgram = programOfTrace(shown);
  if (shownProgram !== undefined && identityOf(shownProgram) === identityOf(program)) return searchRun(dependencies, shown!);

  if (appOf(file) !== undefined || hasInstances(program, dependencies)) return searchCluster(dependencies, null);
  if (!isServer(document.getText())) return searchWholeFile(dependencies, file);
  return hasSavedCluster(program) ? searchCluster(dependencies, null) : explainServer(program);
}

/** Without a run, the user picks the cluster. */
async function searchCluster(dependencies: SearchDependencies, trace: vscode.Uri | null): Promise<void> {
  const search = await chooseSearch(dependencies, trace, true);
  if (search !== undefined) await searchAndShow(search, dependencies);
}

async function searchTestFile(dependencies: SearchDependencies, file: vscode.Uri, detail: unknown): Promise<void> {
  const isWholeFile = detail !== undefined && typeof detail !== 'number';
  const search = await offerRepetitions('schedules', await overviewOfFile(file, dependencies));
  if (search === undefined) return;
  if (search === 'schedules') return isWholeFile ? searchWholeFile(dependencies, file) : searchTest(dependencies, file, detail);

  const dist = dependencies.context.asAbsolutePath('dist');
  const program = isWholeFile ? await programOfSource(dist, file) : (await testOfTarget(dist, file, detail))?.program;
  if (program !== undefined) await repetitions[search](dependencies, program);
}

/** Returns the overview of the run in the panel, if its command names this file. */
async function overviewOfFile(file: vscode.Uri, { panel, traces }: RunDependencies): Promise<Overview | null> {
  const { trace } = panel;
  const program = programOfTrace(trace);
  const isOfFile = program?.args.some((word) => resolve(program.cwd, word) === pathOf(file));
  return trace === null || !isOfFile ? null : readOverview(traces, trace);
}

async function searchRun(dependencies: SearchDependencies, trace: vscode.Uri): Promise<void> {
  const run = trace.scheme === 'file' ? readRunAt(pathOf(trace)) : null;
  const program = programOfRun(run);
  if (run === null || program === undefined) return showNoCommand();
  if (isSimulated(run.manifest!) || isWholeSystem(program)) return searchCluster(dependencies, trace);

  const overview = await readOverview(dependencies.traces, trace);
  const usual = await usualSearchOf(program, overview, dependencies);
  const search = await offerRepetitions(usual, overview);
  if (search === undefined) return;
  if (search === 'faults') return searchCluster(dependencies, trace);
  if (search === 'none') return explainServer(program);

  const confirmed = await programToRepeat(run);
  if (confirmed === null) return;
  await (search === 'schedules' ? searchProgram(dependencies, confirmed) : repetitions[search](dependencies, confirmed));
}

async function usualSearchOf(program: Program, overview: Overview | null, dependencies: RunDependencies): Promise<UsualSearch> {
  const hasTests = (overview?.activities?.test ?? 0) > 0;
  if (hasTests) return 'schedules';
  if (hasNodes(overview) || hasInstances(program, dependencies)) return 'faults';
  if (!(await waitsForRequests(program, overview))) return 'schedules';
  return hasSavedCluster(program) ? 'faults' : 'none';
}

function hasInstances(program: Program, { context }: RunDependencies): boolean {
  return valuesOf(choicesOf(program, context.workspaceState), 'instances').length > 0;
}

/** A program that has ended by itself is no server, whatever its source looks like. */
async function waitsForRequests({ kind, cwd, args }: Program, overview: Overview | null): Promise<boolean> {
  if (overview === null || (overview.ended !== null && !overview.stopped)) return false;
  if ((overview.activities?.request ?? 0) > 0) return true;
  const file = kind === 'program' ? findWorkspaceFile(resolve(cwd, args[0]!)) : null;
  return file !== null && isServer((await vscode.workspace.openTextDocument(file)).getText());
}

function explainServer({ name }: Program): void {
  void vscode.window.showInformationMessage(
    vscode.l10n.t(
      '{0} waits for requests and does not end, so a search cannot tell whether a run passed. Choose Find a Failure above a test that sends requests to it.',
      plainText(name),
    ),
  );
}
