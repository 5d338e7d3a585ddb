// Saves the states or instances that the later runs of a folder record, says what they are, and offers to run again.

import * as vscode from 'vscode';
import { recordingOptions } from '../../model/contract/runOptions.ts';
import { choose, valuesOf } from '../choices.ts';
import { runCommand } from '../runCommand.ts';
import { readSettings, settingsSection } from '../settings.ts';
import { canRecord } from './programChoices.ts';

export interface RunButton {
  readonly title: string;
  readonly command: 'runCurrentFile' | 'runAgain';
  readonly target: vscode.Uri;
}

export interface FieldChange {
  /** Undefined for a program outside the workspace. */
  readonly folder: vscode.WorkspaceFolder | undefined;
  readonly option: 'node-state' | 'instances';
  readonly names: readonly string[];
  /** The buttons that start the next run. */
  readonly next: readonly RunButton[];
}

/** Resolves when the setting is written, or after showing why it is not. */
export async function saveFields(change: FieldChange): Promise<void> {
  const { folder, option, names } = change;
  const { choices } = readSettings(folder?.uri);
  const chosen = choose(option, names);
  if (canRecord([...choices.filter((choice) => choice.option !== option), ...chosen], chosen, folder) && (await write(change)))
    void offerRun(change, () => write({ ...change, names: valuesOf(choices, option) }));
}

async function write({ folder, option, names }: FieldChange): Promise<boolean> {
  const { WorkspaceFolder, Workspace, Global } = vscode.ConfigurationTarget;
  const target = folder !== undefined ? WorkspaceFolder : vscode.workspace.workspaceFolders?.length ? Workspace : Global;
  const settings = (): vscode.WorkspaceConfiguration => vscode.workspace.getConfiguration(settingsSection, folder?.uri);
  const setting = recordingOptions[option]!.setting!;
  try {
    await settings().update(setting, names.length === 0 ? undefined : names, target);
    // An empty value stays in the file only if it overrides that of the user or the workspace.
    if (names.length === 0 && settings().get<string[]>(setting)?.length) await settings().update(setting, names, target);
    return true;
  } catch (error) {
    void vscode.window.showErrorMessage(error instanceof Error ? error.message : String(error));
    return false;
  }
}

async function offerRun({ folder, next }: FieldChange, undo: () => Promise<unknown>): Promise<void> {
  const { choices } = readSettings(folder?.uri);
  const list = (option: string): string => valuesOf(choices, option).join(', ') || vscode.l10n.t('none');
  const text = vscode.l10n.t(
    'Saved for the next run. Message fields: {0}. State variables: {1}.',
    list('message-fields'),
    list('node-state'),
  );
  const undoTitle = vscode.l10n.t('Undo');
  const nodes = valuesOf(choices, 'instances').length === 0 ? '' : ` ${vscode.l10n.t('Nodes: the instances of {0}.', list('instances'))}`;
  const answer = await vscode.window.showInformationMessage(text + nodes, ...next.map(({ title }) => title), undoTitle);
  const chosen = next.find(({ title }) => title === answer);
  if (chosen !== undefined) await runCommand(chosen.command, chosen.target);
  else if (answer === undoTitle) await undo();
}
