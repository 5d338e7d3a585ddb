// Lets the user choose the Node.js executable that runs traced programs.

import * as vscode from 'vscode';
import { settingsSection } from '../settings.ts';
import { type FoundNode, findNode, type NoNode } from './findNode.ts';

/** Shows a message and resolves to null if the workspace is not trusted, or if there is no supported Node.js. */
export async function findNodeToRun(configured: string): Promise<FoundNode | null> {
  if (!vscode.workspace.isTrusted) {
    void vscode.window.showWarningMessage(vscode.l10n.t('Programs can only be run in a trusted workspace.'));
    return null;
  }
  const node = await findNode(configured);
  if (!('tried' in node)) return node;
  void showNodeNotFound(node);
  return null;
}

/** Shows an error that lists the executables tried, and offers to choose or download another one. */
export async function showNodeNotFound({ wanted, tried }: NoNode): Promise<void> {
  const choose = vscode.l10n.t('Choose Node.js…');
  const settings = vscode.l10n.t('Open Settings');
  const download = vscode.l10n.t('Download Node.js');
  const message = vscode.l10n.t('No supported Node.js was found. Expected {0}; found {1}.', wanted, tried.join(', '));
  const answer = await vscode.window.showErrorMessage(message, choose, settings, download);
  if (answer === choose) await chooseNode();
  else if (answer === settings) await vscode.commands.executeCommand('workbench.action.openSettings', `${settingsSection}.node`);
  else if (answer === download) await vscode.env.openExternal(vscode.Uri.parse('https://nodejs.org/en/download'));
}

/** Asks for an executable and saves it in the settings if its version is supported. */
export async function chooseNode(): Promise<void> {
  const [picked] =
    (await vscode.window.showOpenDialog({ title: vscode.l10n.t('Select the Node.js that runs traced programs'), canSelectMany: false })) ??
    [];
  if (picked === undefined) return;
  const found = await findNode(picked.fsPath);
  if ('tried' in found) {
    await showNodeNotFound(found);
    return;
  }
  const target = vscode.workspace.workspaceFolders === undefined ? vscode.ConfigurationTarget.Global : vscode.ConfigurationTarget.Workspace;
  await vscode.workspace.getConfiguration(settingsSection).update('node', picked.fsPath, target);
  void vscode.window.showInformationMessage(vscode.l10n.t('Traced programs now run with Node.js {0}.', found.version));
}
