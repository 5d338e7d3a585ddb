// Asks before a search repeats real actions, and remembers what the user always allows.
//
// That is kept in the editor's storage for the workspace, so that it is never committed.

import * as vscode from 'vscode';
import type { RealAction } from '../../model/schedule/consent.ts';
import { describeActions } from '../../report/realActions.ts';
import { plainText } from '../plainText.ts';

const storageKey = 'allowedActions';

/** The `--allow` options for what the user always allows in this workspace. */
export function allowOptions(state: vscode.Memento): readonly string[] {
  return readAllowed(state).map((name) => `--allow=${name}`);
}

/** Resolves to whether the search may go on. */
export async function confirmActions(actions: readonly RealAction[], state: vscode.Memento): Promise<boolean> {
  const stop = vscode.l10n.t('Stop the Search');
  const allowOnce = vscode.l10n.t('Allow for This Search');
  const allowAlways = vscode.l10n.t('Always Allow in This Workspace');
  const consequence = vscode.l10n.t(
    'The search runs the program many times. If you allow these actions, every run repeats them, and they are not undone.',
  );
  const detail = [...describeActions(actions), '', consequence].join('\n');
  const question = vscode.l10n.t('Repeat real actions in every run?');
  // Enter chooses the first button.
  const choice = await vscode.window.showWarningMessage(question, { modal: true, detail }, stop, allowOnce, allowAlways);

  if (choice === allowAlways) await saveAllowed(state, [...readAllowed(state), ...actions.map(({ name }) => name)]);
  const isAllowed = choice === allowOnce || choice === allowAlways;
  if (!isAllowed) showStopped(actions);
  return isAllowed;
}

function showStopped(actions: readonly RealAction[]): void {
  const verdict = vscode.l10n.t('The search was stopped, so it is unknown whether the program can fail.');
  const advice = vscode.l10n.t('Replace these actions with mocks, or search again and allow them.');
  void vscode.window.showInformationMessage(plainText([verdict, ...describeActions(actions), advice].join(' ')));
}

/** Lets the user choose what a search must ask for again. */
export async function forgetAllowedActions(state: vscode.Memento): Promise<void> {
  const allowed = readAllowed(state);
  const items = allowed.map((label) => ({ label, picked: true }));
  const placeHolder = vscode.l10n.t('Select the actions whose permission a search must ask for again');
  const forgotten = (await vscode.window.showQuickPick(items, { canPickMany: true, placeHolder })) ?? [];
  const kept = allowed.filter((name) => !forgotten.some(({ label }) => label === name));
  await saveAllowed(state, kept);
}

/** The palette offers to forget actions only if there are any. */
export function updateAllowedContext(state: vscode.Memento): void {
  void vscode.commands.executeCommand('setContext', 'traceConcurrency.hasAllowedActions', readAllowed(state).length > 0);
}

async function saveAllowed(state: vscode.Memento, allowed: readonly string[]): Promise<void> {
  await state.update(storageKey, allowed);
  updateAllowedContext(state);
}

function readAllowed(state: vscode.Memento): readonly string[] {
  return state.get<readonly string[]>(storageKey, []);
}
