// The ready-made invariants in the list before a search: which are offered, which are ticked, and how the user writes another one.

import * as vscode from 'vscode';
import { type ExpectationForm, expectationForms, keyOfField, parseTypedExpectation } from '../../explore/cluster/expectations.ts';
import type { LikelyInvariant } from '../../model/trace/likelyValues.ts';

export interface InvariantItem extends vscode.QuickPickItem {
  readonly origin?: 'file' | 'expectation' | 'newExpectation' | 'faults';
}

export interface KnownStates {
  /** The names of the states that the nodes are known to have. */
  readonly states: readonly string[];
  /** For the bands of the run. Empty if there is no run, or it has no band. */
  readonly invariants: readonly LikelyInvariant[];
}

/**
 * The invariants of the last search, those that fit the nodes, and one item for writing another.
 * @param hasFile - whether the program has a file of invariants. Like an earlier choice, that file replaces the suggestion of the run
 */
export function invariantItems(
  earlier: readonly string[],
  { states, invariants }: KnownStates,
  hasFile: boolean,
): readonly InvariantItem[] {
  const ofBands = invariants.filter(({ text }) => parseTypedExpectation(text) !== null);
  const fitting = ofBands.length > 0 ? ofBands.map(({ text }) => text) : examplesFor(states);
  const likely = ofBands.find(({ isLikely }) => isLikely)?.text;
  const isTicked = (text: string): boolean => (earlier.length > 0 || hasFile ? earlier.includes(text) : text === likely);
  const describe = (text: string): string => (text === likely ? vscode.l10n.t('suggested: {0}', meaningOf(text)) : meaningOf(text));
  return [
    ...[...new Set([...earlier, ...fitting])].map(
      (label): InvariantItem => ({ origin: 'expectation', label, description: describe(label), picked: isTicked(label) }),
    ),
    { origin: 'newExpectation', label: vscode.l10n.t('Write another invariant…') },
  ];
}

/** The examples whose variables the nodes have. */
function examplesFor(states: readonly string[]): readonly string[] {
  const fits = (form: string): boolean => parseTypedExpectation(form)!.fields.every((field) => states.map(keyOfField).includes(field));
  const [atOnce, perTerm] = expectationForms;
  // Nodes with terms can be correct and still have two leaders at once.
  return expectationForms.filter((form) => fits(form) && !(form === atOnce && fits(perTerm)));
}

function meaningOf(text: string): string {
  const meanings: Readonly<Record<ExpectationForm, string>> = {
    'at most one role=leader': vscode.l10n.t('no two nodes have this value at the same time'),
    'at most one role=leader per term': vscode.l10n.t('no two nodes have this value in the same term'),
    'one role=leader in the end': vscode.l10n.t('exactly one node has this value after the last fault'),
    'same leader in the end': vscode.l10n.t('all nodes agree when the faults are over'),
    'never outcome=commit and outcome=abort': vscode.l10n.t('these two values never both occur in the cluster'),
  };
  const form = parseTypedExpectation(text)?.form;
  return form === undefined ? '' : meanings[form];
}

/** Asks for the form and the names of a new invariant, if the user wants one. Resolves to undefined if the user cancels. */
export async function completeExpectations(
  picked: readonly InvariantItem[],
  states: readonly string[],
): Promise<readonly string[] | undefined> {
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
