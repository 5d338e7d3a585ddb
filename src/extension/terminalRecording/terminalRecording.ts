// Turns the recording of the workspace's terminals on and off, and shows in the status bar that it is on.

import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import * as vscode from 'vscode';
import type { TerminalSettings } from '../../host/auto/autoRecording.ts';
import { disableTerminals, enableTerminals } from '../../host/auto/terminalFiles.ts';
import { describeSystemError } from '../../host/errors.ts';
import { withPreload } from '../../model/contract/nodeOptions.ts';
import { parseSize } from '../../model/texts/quantities.ts';
import { valuesOf } from '../choices.ts';
import { pathOf } from '../pathOf.ts';
import { asCommand, registerCommand } from '../runCommand.ts';
import type { AutoRuns } from '../runs/autoRuns.ts';
import { readSettings, settingsSection } from '../settings.ts';
import { findOverwrittenOptions } from './shellFiles.ts';

/** Key of the workspace state and of the context. It is not a setting, so that the files of a repository can't turn it on. */
const stateKey = `${settingsSection}.recordsTerminals`;
/** Less than for other runs, because a development server may run for days without anybody looking at its trace. */
const defaultLimitBytes = 100e6;

export function registerTerminalRecording(context: vscode.ExtensionContext, autoRuns: AutoRuns): vscode.Disposable {
  let item: vscode.StatusBarItem | undefined;
  const update = (): boolean => {
    const isOn = applyState(context, autoRuns);
    item?.dispose();
    item = isOn ? createItem() : undefined;
    void vscode.commands.executeCommand('setContext', stateKey, isOn);
    return isOn;
  };
  const turn = async (isOn: boolean): Promise<void> => {
    await context.workspaceState.update(stateKey, isOn && vscode.workspace.isTrusted);
    if (update()) void Promise.all([showStarted(), warnAboutShell()]);
  };
  if (update()) void warnAboutShell();
  return vscode.Disposable.from(
    registerCommand('startRecordingTerminals', () => turn(true)),
    registerCommand('stopRecordingTerminals', () => turn(false)),
    vscode.workspace.onDidChangeConfiguration((change) => change.affectsConfiguration(settingsSection) && update()),
    vscode.workspace.onDidChangeWorkspaceFolders(update),
    vscode.workspace.onDidGrantWorkspaceTrust(update),
    { dispose: () => item?.dispose() },
  );
}

/** Returns whether terminals are recorded now. */
function applyState(context: vscode.ExtensionContext, autoRuns: AutoRuns): boolean {
  const { storageUri, workspaceState, extensionPath, environmentVariableCollection: variables } = context;
  if (storageUri === undefined || workspaceState.get(stateKey) === undefined) return false;
  // Not the global storage, which VS Code deletes when the extension is uninstalled.
  const folder = join(pathOf(storageUri), 'terminals');
  try {
    if (vscode.workspace.isTrusted && workspaceState.get(stateKey) === true) {
      const script = enableTerminals(folder, join(extensionPath, 'dist'), createSettings(autoRuns));
      variables.description = vscode.l10n.t('Records the Node.js programs of this workspace.');
      variables.prepend('NODE_OPTIONS', `${withPreload(undefined, script)} `);
      return true;
    }
  } catch (error) {
    void vscode.window.showErrorMessage(vscode.l10n.t('Could not record terminals: {0}.', describeSystemError(error)));
  }
  variables.clear();
  disableTerminals(folder);
  return false;
}

function createSettings(autoRuns: AutoRuns): TerminalSettings {
  const local = (vscode.workspace.workspaceFolders ?? []).filter(({ uri }) => uri.scheme === 'file' && existsSync(pathOf(uri)));
  const folders = local.map((folder) => {
    const recording = autoRuns.prepare({ folder, tag: 'terminal', isDebugged: false });
    const bytes = parseSize(valuesOf(readSettings(folder.uri).choices, 'limit')[0] ?? '') ?? defaultLimitBytes;
    return { ...recording, root: realpathSync.native(pathOf(folder.uri)), limits: { ...recording.limits, bytes } };
  });
  return { owner: process.pid, folders: folders.sort((a, b) => b.root.length - a.root.length) };
}

function createItem(): vscode.StatusBarItem {
  const item = vscode.window.createStatusBarItem(stateKey, vscode.StatusBarAlignment.Left, 51);
  item.name = vscode.l10n.t('Recording Terminals');
  item.text = `$(record) ${item.name}`;
  item.tooltip = vscode.l10n.t('Node.js programs that start in a terminal are recorded. Click to turn this off.');
  item.command = asCommand('', 'stopRecordingTerminals');
  item.show();
  return item;
}

async function showStarted(): Promise<void> {
  const open = vscode.l10n.t('New Terminal');
  const text = vscode.l10n.t('Node.js programs in new terminals are now recorded. They appear in the list of runs.');
  if ((await vscode.window.showInformationMessage(text, open)) === open) vscode.window.createTerminal().show();
}

async function warnAboutShell(): Promise<void> {
  const found = findOverwrittenOptions(homedir());
  if (found === undefined) return;
  const open = vscode.l10n.t('Open File');
  const text = vscode.l10n.t(
    '{0} overwrites NODE_OPTIONS, so programs in that shell are not recorded. Change that file so that it appends to NODE_OPTIONS.',
    found.path,
  );
  if ((await vscode.window.showWarningMessage(text, open)) !== open) return;
  await vscode.window.showTextDocument(vscode.Uri.file(found.path), { selection: new vscode.Range(found.line, 0, found.line, 0) });
}
