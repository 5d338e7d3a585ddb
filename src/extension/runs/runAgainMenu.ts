// The menu of Record More…: what the next runs of a program record, from what its last run has seen.

import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as vscode from 'vscode';
import { attempt } from '../../model/attempt.ts';
import { canChoose } from '../../model/contract/chosenFields.ts';
import { recordingOptions } from '../../model/contract/runOptions.ts';
import { autoInstances, isAuto } from '../../model/trace/survey.ts';
import type { Suggestion } from '../../protocol/editorMessages.ts';
import type { Overview } from '../../protocol/timelineSource.ts';
import { type Choice, choose, isAmong, valuesOf } from '../choices.ts';
import type { OpenedTraces } from '../editor/openedTrace.ts';
import type { ChoiceChange } from '../fields/programChoices.ts';
import type { Program } from '../program.ts';
import { nameOfProgram } from '../runName.ts';
import { withRealPaths } from '../settings.ts';
import { readOnce } from './readOnce.ts';

interface ChoiceItem extends vscode.QuickPickItem {
  readonly choice: Choice;
}

/** The options of the menu, in its order. */
const meanings = (): Readonly<Record<string, string>> => ({
  variables: vscode.l10n.t('the values of variables, to find where a wrong value came from'),
  deep: vscode.l10n.t('also the calls and values inside imported packages'),
  level: vscode.l10n.t('every call, also while the program is busy'),
  profile: vscode.l10n.t('which functions use CPU time'),
  'variables-in': vscode.l10n.t('variables only in these files'),
  instances: vscode.l10n.t('shows each instance as a node in the Messages view'),
  'node-state': vscode.l10n.t('state of a node'),
  'message-fields': vscode.l10n.t('field whose value is shown on each message'),
  'name-field': vscode.l10n.t('field that names each message'),
  include: vscode.l10n.t('package that counts as your code'),
});

const fullDetail: Choice = { option: 'level', value: 'full' };
const foundInstances: Choice = { option: 'instances', value: autoInstances };

/** Undefined for a choice whose value is a name of the program. */
function labelOf({ option, value }: Choice): string | undefined {
  const labels: Readonly<Record<string, string>> = {
    'variables ': vscode.l10n.t('Variables'),
    'deep ': vscode.l10n.t('Variables and packages'),
    'level full': vscode.l10n.t('Full detail'),
    'profile ': vscode.l10n.t('CPU samples'),
    [`instances ${autoInstances}`]: vscode.l10n.t('Instances as nodes'),
  };
  return labels[`${option} ${value}`];
}

export function itemOf(choice: Choice, { cwd }: Program, picked: boolean): ChoiceItem {
  const { option, value } = choice;
  const label = labelOf(choice) ?? (option === 'include' ? relative(cwd, value) : value);
  const isSearch = isAmong([foundInstances], choice);
  const description = isSearch ? vscode.l10n.t('finds the objects that send messages, and runs the program twice') : meanings()[option]!;
  return { label, description, choice, picked };
}

/** Resolves to undefined if the user cancels. */
export async function showRunAgainMenu(
  program: Program,
  chosen: readonly Choice[],
  overview: Overview | null,
  suggestion: Suggestion | readonly Choice[] = [],
): Promise<ChoiceChange | undefined> {
  const suggested =
    suggestion === 'instances' ? [foundInstances] : typeof suggestion === 'string' ? choose(suggestion) : suggestion.filter(isValid);
  const offers = withRealPaths(listOffers(program, chosen, overview), program.cwd);
  const all = [...chosen.filter(({ option }) => option !== 'level'), ...suggested, ...offers];
  const items = Object.keys(meanings())
    .flatMap((option) => choose(option, valuesOf(all, option)))
    .map((choice) => withOrigin(itemOf(choice, program, isAmong([...chosen, ...suggested], choice)), overview));
  const hasTicks = items.some((item) => item.picked);
  // Enter alone takes the first item, Variables.
  let highlighted = items[0];
  const ticked = await vscode.window.showQuickPick(items, {
    onDidSelectItem(item) {
      highlighted = item as ChoiceItem;
    },
    canPickMany: true,
    matchOnDescription: true,
    title: vscode.l10n.t('Record More: {0}', nameOfProgram(program)),
    placeHolder: hasTicks
      ? vscode.l10n.t('Select what to record. The program then runs again.')
      : vscode.l10n.t('Select what to record, or press Enter for Variables. The program then runs again.'),
  });
  if (ticked === undefined) return undefined;

  // Removing the last tick is a choice too.
  const isUntouched = ticked.length === 0 && !hasTicks;
  const picked = isUntouched ? [highlighted!] : ticked;
  return changeOf(
    chosen,
    items.map(({ choice }) => choice),
    picked.map(({ choice }) => choice),
  );
}

function changeOf(chosen: readonly Choice[], offered: readonly Choice[], picked: readonly Choice[]): ChoiceChange {
  const added = picked.filter((choice) => !isAmong(chosen, choice));
  const cleared = offered.filter((choice) => isAmong(chosen, choice) && !isAmong(picked, choice));

  // A run has one level, and a search for instances replaces their names.
  const exclusive = [fullDetail, foundInstances].filter((choice) => isAmong(added, choice));
  const isReplaced = (choice: Choice): boolean => valuesOf(exclusive, choice.option).length > 0 && !isAmong(exclusive, choice);
  return { on: added.filter((choice) => !isReplaced(choice)), off: [...cleared, ...chosen.filter(isReplaced)] };
}

function listOffers({ cwd }: Program, chosen: readonly Choice[], overview: Overview | null): readonly Choice[] {
  const { seen = [], changed = [] } = overview?.fields ?? {};
  const isFollowed = ({ option, value }: Choice): boolean =>
    option === 'node-state' && valuesOf(chosen, option).some((each) => each.endsWith(`.${value}`));
  const dependencies = attempt(() => Object.keys(JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8')).dependencies)) ?? [];
  return [
    ...choose('profile'),
    ...choose('variables'),
    ...choose('deep'),
    fullDetail,
    foundInstances,
    ...choicesOfRun(overview, chosen),
    ...choose('node-state', changed),
    ...choose('message-fields', seen),
    ...choose('include', dependencies.map((name) => `node_modules/${name}`).filter(isPackageFolder)),
  ].filter((choice) => isValid(choice) && !isFollowed(choice));
}

function isPackageFolder(path: string): boolean {
  return /^node_modules\/(?:@[\w.-]+\/)?\w[\w.-]*$/.test(path);
}

/** The names come from a trace, which can come from anywhere. */
function isValid({ option, value }: Choice): boolean {
  const { field } = recordingOptions[option]!;
  return field === undefined || canChoose(field, [value]);
}

function withOrigin(item: ChoiceItem, overview: Overview | null): ChoiceItem {
  const { changed = [] } = overview?.fields ?? {};
  if (item.picked || item.choice.option !== 'node-state') return item;
  return changed.includes(item.label) ? { ...item, description: vscode.l10n.t('state of a node, changed in this run') } : item;
}

/** The nodes, states and values that a run has recorded, also if the command line has started it. */
export function choicesOfRun(overview: Overview | null, chosen: readonly Choice[]): readonly Choice[] {
  const { instances = [], followed = [], values = [] } = overview?.fields ?? {};
  // With another name beside it, `auto` would no longer look for the package of the nodes.
  const nodes = isAuto(valuesOf(chosen, 'instances')) ? [] : choose('instances', instances);
  return [...nodes, ...choose('node-state', followed), ...choose('message-fields', values)].filter(isValid);
}

/** For a run in progress, as it is now. Resolves to null if the trace can't be read. */
export function readOverview(traces: OpenedTraces, trace: vscode.Uri): Promise<Overview | null> {
  return readOnce(traces.acquire(trace), (source) => source.overview());
}
