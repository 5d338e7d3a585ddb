// Asks what to search: the cluster, unless a run names it, its invariants and nodes, and on request the kinds of faults.

import * as vscode from 'vscode';
import { type FaultKind, faultKinds } from '../../model/kinds/faultKinds.ts';
import { readBandInvariants } from '../../protocol/bandInvariants.ts';
import { type Choice, isAmong, valuesOf } from '../choices.ts';
import { hasNodes, hasSavedCluster, isWholeSystem, pickCluster } from '../clusters/pickCluster.ts';
import { invariantsFileOfProgram } from '../editor/invariantsFile.ts';
import { activeTrace } from '../editor/timelineEditor.ts';
import { mayRun } from '../explore/launchSearch.ts';
import { changeChoices, choicesOf } from '../fields/programChoices.ts';
import { asCount } from '../parseSettings.ts';
import { pathOf } from '../pathOf.ts';
import { appOfProgram, identityOf, type Program, programOfApp, programOfFile, programOfTrace } from '../program.ts';
import { readRunAt } from '../readRun.ts';
import { nameOfProgram } from '../runName.ts';
import { readOnce } from '../runs/readOnce.ts';
import { programToRepeat, showNoCommand } from '../runs/runAgain.ts';
import { choicesOfRun, itemOf, readOverview } from '../runs/runAgainMenu.ts';
import type { RunDependencies } from '../runs/startRun.ts';
import { readSettings, withRealPaths } from '../settings.ts';
import { appOf, settingOfProject } from '../subproject.ts';
import type { Search } from './clusterResult.ts';
import { completeExpectations, type InvariantItem, invariantItems, type KnownStates } from './invariantItems.ts';

interface Subject extends KnownStates {
  readonly program: Program;
  /** What its run has recorded or suggests, and the program does not have yet. */
  readonly added: readonly Choice[];
}

interface SearchItem extends InvariantItem {
  readonly choice?: Choice;
}

/** Resolves to undefined if the user cancels. `trace`: the run to start from. */
export async function chooseSearch(
  dependencies: RunDependencies,
  trace: vscode.Uri | null,
  hasFaults: boolean,
): Promise<Search | undefined> {
  if (!mayRun()) return undefined;
  const subject = await pickSubject(dependencies, trace);
  return subject && chooseChecks(subject, dependencies.context.workspaceState, hasFaults);
}

/** For a program that the user has chosen before. The run in the panel tells its states, if it is a run of that program. */
export async function chooseSearchAgain(dependencies: RunDependencies, program: Program): Promise<Search | undefined> {
  const { trace } = dependencies.panel;
  const shown = programOfTrace(trace);
  const isShown = shown !== undefined && identityOf(shown) === identityOf(program);
  const subject = await describeSubject(dependencies, program, isShown ? trace : null);
  return chooseChecks(subject, dependencies.context.workspaceState, true);
}

/** A given run is taken without a question, unless it may be a part of a cluster that its project has saved. */
async function pickSubject(dependencies: RunDependencies, given: vscode.Uri | null): Promise<Subject | undefined> {
  const file = given === null ? vscode.window.activeTextEditor?.document.uri : undefined;
  const trace = given ?? activeTrace() ?? dependencies.panel.trace;
  const shown = programOfTrace(trace);
  if (given !== null && (shown === undefined || isWholeSystem(shown) || !hasSavedCluster(shown))) return subjectOfRun(dependencies, given);
  const overview = shown === undefined ? null : await readOverview(dependencies.traces, trace!);
  const program = await pickCluster(programOfEditor(file, shown), shown, hasNodes(overview));
  if (program === undefined) return undefined;
  if (program === shown) return subjectOfRun(dependencies, trace!);
  return describeSubject(dependencies, program, null);
}

/** Leaves out an app whose run is shown, because the run also knows the states of its nodes. */
function programOfEditor(file: vscode.Uri | undefined, shown: Program | undefined): Program | undefined {
  const app = appOf(file);
  if (app === undefined) return file?.scheme === 'file' && /\.[cm]?[jt]sx?$/.test(file.path) ? programOfFile(file) : undefined;
  const isShown = shown !== undefined && appOfProgram(shown)?.program === app.program;
  return isShown ? undefined : programOfApp(app);
}

async function subjectOfRun(dependencies: RunDependencies, trace: vscode.Uri): Promise<Subject | undefined> {
  const run = trace.scheme === 'file' ? readRunAt(pathOf(trace)) : null;
  if (run === null) return void showNoCommand();
  const program = await programToRepeat(run);
  return program === null ? undefined : describeSubject(dependencies, program, trace);
}

/** `trace`: a run of the program, if there is one. */
async function describeSubject({ traces, context }: RunDependencies, program: Program, trace: vscode.Uri | null): Promise<Subject> {
  const overview = trace && (await readOverview(traces, trace));
  const chosen = choicesOf(program, context.workspaceState);
  const added = withRealPaths(choicesOfRun(overview, chosen), program.cwd).filter((choice) => !isAmong(chosen, choice));
  const { states = [], changed = [] } = overview?.fields ?? {};
  const invariants = (trace && (await readOnce(traces.acquire(trace), readBandInvariants))) ?? [];
  return { program, added, invariants, states: [...new Set([...valuesOf([...added, ...chosen], 'node-state'), ...states, ...changed])] };
}

/** `memory` keeps the answer for the next time. */
async function chooseChecks(subject: Subject, memory: vscode.Memento, hasFaults: boolean): Promise<Search | undefined> {
  const { program, added, states } = subject;
  const key = JSON.stringify([program.cwd, ...program.args]);
  const file = invariantsFileOfProgram(program)?.path ?? null;
  const description = vscode.l10n.t('the functions that this file exports');
  const earlierKinds = memory.get<readonly FaultKind[]>(`faults ${key}`, []);
  const items: readonly SearchItem[] = [
    ...(file === null ? [] : [{ origin: 'file', label: vscode.workspace.asRelativePath(file), description, picked: true } as const]),
    ...invariantItems(memory.get(`expectations ${key}`, []), subject, file !== null),
    ...(added.length === 0 ? [] : [separator(vscode.l10n.t('Nodes and their states'))]),
    ...added.map((choice) => itemOf(choice, program, true)),
    ...(hasFaults ? faultItems(earlierKinds) : []),
  ];
  const picked = await vscode.window.showQuickPick(items, {
    canPickMany: true,
    ignoreFocusOut: true,
    matchOnDescription: true,
    title: vscode.l10n.t('Invariants of {0}', nameOfProgram(program)),
    placeHolder: vscode.l10n.t('Select the conditions that must be true. An uncaught error always counts as a failure.'),
  });
  const expectations = picked && (await completeExpectations(picked, states));
  if (picked === undefined || expectations === undefined) return undefined;
  const kinds = picked.some(({ origin }) => origin === 'faults') ? await pickFaults(earlierKinds) : [];
  if (kinds === undefined) return undefined;
  if (!(await changeChoices(program, memory, { on: picked.flatMap(({ choice }) => choice ?? []) }))) return undefined;
  await memory.update(`expectations ${key}`, expectations);
  if (hasFaults) await memory.update(`faults ${key}`, kinds);
  const checks = { invariants: picked.some(({ origin }) => origin === 'file') ? file : null, expectations };
  const runs = asCount(settingOfProject(program.cwd, 'explore.runs')) || readSettings(program.folder?.uri).exploreRuns;
  return { program, checks, kinds, seed: 0, runs };
}

function separator(label: string): SearchItem {
  return { label, kind: vscode.QuickPickItemKind.Separator };
}

function faultItems(earlier: readonly FaultKind[]): readonly SearchItem[] {
  const description = earlier.join(', ') || vscode.l10n.t('otherwise, the search tries the default faults');
  return [separator(''), { origin: 'faults', label: vscode.l10n.t('Choose the faults…'), description, picked: earlier.length > 0 }];
}

/** Resolves to undefined if the user cancels. */
async function pickFaults(earlier: readonly FaultKind[]): Promise<readonly FaultKind[] | undefined> {
  const meanings: Readonly<Record<FaultKind, string>> = {
    delay: vscode.l10n.t('a message arrives late'),
    lose: vscode.l10n.t('a datagram never arrives'),
    repeat: vscode.l10n.t('a datagram arrives twice'),
    reset: vscode.l10n.t('a connection breaks with ECONNRESET'),
    split: vscode.l10n.t('a write arrives in two chunks'),
    partition: vscode.l10n.t('some nodes are cut off from the others for a while'),
    pause: vscode.l10n.t('a node does nothing for a while'),
    crash: vscode.l10n.t('a node is killed, and starts again later'),
    power: vscode.l10n.t('a node crashes, and loses the writes that were not synced'),
    kill: vscode.l10n.t('a node is killed, and stays down'),
  };
  const items = faultKinds.map((label) => ({ label, description: meanings[label], picked: earlier.includes(label) }));
  const title = vscode.l10n.t('Faults to inject (select none for the default set)');
  const picked = await vscode.window.showQuickPick(items, { canPickMany: true, ignoreFocusOut: true, matchOnDescription: true, title });
  return picked && faultKinds.filter((kind) => picked.some(({ label }) => label === kind));
}
