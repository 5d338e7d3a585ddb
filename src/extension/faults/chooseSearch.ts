// Asks what to search: the cluster, unless a run names it, its invariants and nodes, and on request the kinds of faults.

import * as vscode from 'vscode';
import { expectationForms, keyOfField, parseTypedExpectation } from '../../explore/cluster/expectations.ts';
import { type FaultKind, faultKinds } from '../../model/kinds/faultKinds.ts';
import { type Choice, isAmong, valuesOf } from '../choices.ts';
import { hasSavedCluster, isWholeSystem, pickCluster } from '../clusters/pickCluster.ts';
import { invariantsFileOfProgram } from '../editor/invariantsFile.ts';
import { activeTrace } from '../editor/timelineEditor.ts';
import { mayRun } from '../explore/launchSearch.ts';
import { changeChoices, choicesOf } from '../fields/programChoices.ts';
import { asCount } from '../parseSettings.ts';
import { pathOf } from '../pathOf.ts';
import { appOfProgram, type Program, programOfApp, programOfFile, programOfTrace } from '../program.ts';
import { readRunAt } from '../readRun.ts';
import { nameOfProgram } from '../runName.ts';
import { programToRepeat, showNoCommand } from '../runs/runAgain.ts';
import { choicesOfRun, itemOf, readOverview } from '../runs/runAgainMenu.ts';
import type { RunDependencies } from '../runs/startRun.ts';
import { readSettings, withRealPaths } from '../settings.ts';
import { appOf, settingOfProject } from '../subproject.ts';
import type { Search } from './clusterResult.ts';

interface Subject {
  readonly program: Program;
  /** What its run has recorded or suggests, and the program does not have yet. */
  readonly added: readonly Choice[];
  /** The names of the states that its nodes are known to have. */
  readonly states: readonly string[];
}

interface SearchItem extends vscode.QuickPickItem {
  readonly origin?: 'file' | 'expectation' | 'newExpectation' | 'faults';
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

/** A given run is taken without a question, unless it may be a part of a cluster that its project has saved. */
async function pickSubject(dependencies: RunDependencies, given: vscode.Uri | null): Promise<Subject | undefined> {
  const file = given === null ? vscode.window.activeTextEditor?.document.uri : undefined;
  const trace = given ?? activeTrace() ?? dependencies.panel.trace;
  const shown = programOfTrace(trace);
  if (given !== null && (shown === undefined || isWholeSystem(shown) || !hasSavedCluster(shown))) return subjectOfRun(dependencies, given);
  const program = await pickCluster(programOfEditor(file, shown), shown);
  if (program === undefined) return undefined;
  if (program === shown) return subjectOfRun(dependencies, trace!);
  return { program, added: [], states: valuesOf(choicesOf(program, dependencies.context.workspaceState), 'node-state') };
}

/** Leaves out an app whose run is shown, because the run also knows the states of its nodes. */
function programOfEditor(file: vscode.Uri | undefined, shown: Program | undefined): Program | undefined {
  const app = appOf(file);
  if (app === undefined) return file?.scheme === 'file' && /\.[cm]?[jt]sx?$/.test(file.path) ? programOfFile(file) : undefined;
  const isShown = shown !== undefined && appOfProgram(shown)?.program === app.program;
  return isShown ? undefined : programOfApp(app);
}

async function subjectOfRun({ traces, context }: RunDependencies, trace: vscode.Uri): Promise<Subject | undefined> {
  const run = trace.scheme === 'file' ? readRunAt(pathOf(trace)) : null;
  if (run === null) return void showNoCommand();
  const program = await programToRepeat(run);
  if (program === null) return undefined;
  const overview = await readOverview(traces, trace);
  const chosen = choicesOf(program, context.workspaceState);
  const added = withRealPaths(choicesOfRun(overview, chosen), program.cwd).filter((choice) => !isAmong(chosen, choice));
  const { states = [], changed = [] } = overview?.fields ?? {};
  return { program, added, states: [...new Set([...valuesOf([...added, ...chosen], 'node-state'), ...states, ...changed])] };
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
    ...expectationItems(memory.get(`expectations ${key}`, []), states),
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

/** Empty for an invariant that the user has written. */
function meaningOf(expectation: string): string {
  const meanings = [
    vscode.l10n.t('no two nodes have this value at the same time'),
    vscode.l10n.t('no two nodes have this value in the same term'),
    vscode.l10n.t('exactly one node has this value after the last fault'),
    vscode.l10n.t('all nodes agree when the faults are over'),
    vscode.l10n.t('these two values never both occur in the cluster'),
  ];
  return meanings[(expectationForms as readonly string[]).indexOf(expectation)] ?? '';
}

/** Those of the last search, those whose variables the nodes have, and one item for writing another. */
function expectationItems(earlier: readonly string[], states: readonly string[]): readonly SearchItem[] {
  const fits = (form: string): boolean => parseTypedExpectation(form)!.fields.every((field) => states.map(keyOfField).includes(field));
  const [atOnce, perTerm] = expectationForms;
  // Nodes with terms can be correct and still have two leaders at once.
  const fitting = expectationForms.filter((form) => fits(form) && !(form === atOnce && fits(perTerm!)));
  const ready = [...new Set([...earlier, ...fitting])];
  return [
    ...ready.map((label) => ({ origin: 'expectation', label, description: meaningOf(label), picked: earlier.includes(label) }) as const),
    { origin: 'newExpectation', label: vscode.l10n.t('Write another invariant…') },
  ];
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

/** Asks for the form and the names of a new invariant, if the user wants one. Resolves to undefined if the user cancels. */
async function completeExpectations(picked: readonly SearchItem[], states: readonly string[]): Promise<readonly string[] | undefined> {
  const ready = picked.filter(({ origin }) => origin === 'expectation').map(({ label }) => label);
  if (!picked.some(({ origin }) => origin === 'newExpectation')) return ready;
  const forms = expectationForms.map((label) => ({ label, description: meaningOf(label) }));
  const placeHolder = vscode.l10n.t('Select an example to adapt to your program');
  const form = await vscode.window.showQuickPick(forms, { ignoreFocusOut: true, matchOnDescription: true, placeHolder });
  const written = form && (await enterNames(form.label, states));
  return written === undefined ? undefined : [...new Set([...ready, written])];
}

async function enterNames(form: string, states: readonly string[]): Promise<string | undefined> {
  const [first] = parseTypedExpectation(form)!.fields;
  const start = form.indexOf(first!);
  const prompt = vscode.l10n.t('Replace the variables and values with those of your program.');
  const text = await vscode.window.showInputBox({
    value: form,
    valueSelection: [start, start + first!.length],
    prompt: states.length === 0 ? prompt : `${prompt} ${vscode.l10n.t('The recorded state variables are: {0}.', states.join(', '))}`,
    ignoreFocusOut: true,
    validateInput: (value) => (parseTypedExpectation(value) === null ? vscode.l10n.t('Keep the form "{0}".', form) : null),
  });
  return text === undefined ? undefined : parseTypedExpectation(text)!.name;
}
