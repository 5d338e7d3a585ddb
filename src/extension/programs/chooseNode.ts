// Lets the user choose or download the Node.js executable that runs traced programs.

import * as vscode from 'vscode';
import { downloadNode, isDownloadForbidden } from '../../host/nodes/downloadNode.ts';
import { type NodeBuild, nodeBuild, nodePublisher } from '../../host/nodes/nodeBuilds.ts';
import type { NodeInUse } from '../../host/nodes/nodeVersion.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { pathOf } from '../pathOf.ts';
import { settingsSection } from '../settings.ts';
import { findNode, type NoNode } from './findNode.ts';

/**
 * Shows a message and resolves to null if the workspace is not trusted, or if there is no supported Node.js and the user gets none.
 * @param project - the folder in which the program runs
 */
export async function findNodeToRun(configured: string, project: string): Promise<NodeInUse | null> {
  if (!vscode.workspace.isTrusted) {
    void vscode.window.showWarningMessage(vscode.l10n.t('Programs can only be run in a trusted workspace.'));
    return null;
  }
  const node = await findNode(configured, project);
  if (!('tried' in node)) return node;
  const offered = await offerNode(node, project);
  if (offered === null) return null;
  // Without the setting, the next run finds it too.
  if (configured !== '') await saveNode(offered);
  else announce(offered);
  return offered;
}

/** Asks for an executable and saves it in the settings if its version is supported. */
export async function chooseNodeInEditor(): Promise<void> {
  const title = vscode.l10n.t('Select the Node.js that runs traced programs');
  const [picked] = (await vscode.window.showOpenDialog({ title, canSelectMany: false })) ?? [];
  if (picked === undefined) return;
  const found = await findNode(pathOf(picked));
  const node = 'tried' in found ? await offerNode(found, null) : found;
  if (node !== null) await saveNode(node);
}

/** Shows an error that lists the executables tried. Resolves to the Node.js that its first button uses or downloads, else to null. */
async function offerNode({ wanted, tried }: NoNode, project: string | null): Promise<NodeInUse | null> {
  const other = await findNode('', project);
  const installed = 'tried' in other ? null : other;
  const build = isDownloadForbidden(process.env) ? undefined : nodeBuild;
  const use = installed === null ? undefined : vscode.l10n.t('Use Node.js {0}', installed.version);
  const download = build === undefined ? undefined : vscode.l10n.t('Download Node.js {0}', build.version);
  const choose = vscode.l10n.t('Choose Node.js…');
  const settings = vscode.l10n.t('Open Settings');
  const missing = vscode.l10n.t('No supported Node.js was found. Expected {0}; found {1}.', wanted, tried.join(', '));
  const publisher = vscode.l10n.t('The download is a copy on npm that is published by {0}, not by the Node.js project.', nodePublisher);
  const message = use === undefined && download !== undefined ? `${missing} ${publisher}` : missing;
  const buttons = [use ?? download, choose, settings].filter((button) => button !== undefined);
  const answer = await vscode.window.showErrorMessage(message, ...buttons);
  if (answer === choose) await chooseNodeInEditor();
  else if (answer === settings) await vscode.commands.executeCommand('workbench.action.openSettings', `${settingsSection}.node`);
  else if (answer !== undefined) return installed ?? downloadWithProgress(build!, project ?? process.cwd());
  return null;
}

/** Resolves to null if it is canceled, or after showing why it has failed. */
async function downloadWithProgress(build: NodeBuild, cwd: string): Promise<NodeInUse | null> {
  return withCancelableProgress(vscode.l10n.t('Downloading Node.js {0} from npm', build.version), (signal) =>
    downloadNode(build, { cwd, environment: process.env, signal }).catch((error: Error) => {
      if (!signal.aborted) void showDownloadFailure(error);
      return null;
    }),
  );
}

async function showDownloadFailure({ message }: Error): Promise<void> {
  const open = vscode.l10n.t('Open nodejs.org');
  if ((await vscode.window.showErrorMessage(message, open)) === open)
    await vscode.env.openExternal(vscode.Uri.parse('https://nodejs.org/en/download'));
}

async function saveNode(node: NodeInUse): Promise<void> {
  const target = vscode.workspace.workspaceFolders === undefined ? vscode.ConfigurationTarget.Global : vscode.ConfigurationTarget.Workspace;
  await vscode.workspace.getConfiguration(settingsSection).update('node', node.path, target);
  announce(node);
}

function announce({ version }: NodeInUse): void {
  void vscode.window.showInformationMessage(vscode.l10n.t('Traced programs now run with Node.js {0}.', version));
}
