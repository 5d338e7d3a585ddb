// Offers the Node.js of Run to a debug session whose own one is too old to be recorded.

import * as vscode from 'vscode';
import { readVariable } from '../../host/system/environment.ts';
import { isNodeCommand } from '../../model/contract/nodeCommand.ts';
import { pathOf } from '../pathOf.ts';
import { findNodeToRun } from '../programs/chooseNode.ts';
import { findNode } from '../programs/findNode.ts';
import { readSettings } from '../settings.ts';

/**
 * Resolves to undefined if the user cancels. With an unsupported Node.js, the program runs without being recorded.
 * @param accepted - the executables that the user has agreed to in this window, which are used without a question
 */
export async function withSupportedNode(
  folder: vscode.WorkspaceFolder | undefined,
  config: vscode.DebugConfiguration,
  accepted: Set<string>,
): Promise<vscode.DebugConfiguration | undefined> {
  const { runtimeExecutable, runtimeVersion, env } = config;
  const isChosenOtherwise = (runtimeVersion ?? 'default') !== 'default' || readVariable(env ?? {}, 'PATH') !== undefined;
  if (!isNodeCommand(runtimeExecutable ?? '') || isChosenOtherwise) return config;
  const own = await findNode(runtimeExecutable);
  if (!('tried' in own)) return config;
  const project = folder === undefined || !vscode.workspace.isTrusted ? null : pathOf(folder.uri);
  const { node: configured } = readSettings(folder?.uri);
  const found = await findNode(configured, project);
  if (!('tried' in found) && accepted.has(found.path)) return { ...config, runtimeExecutable: found.path };
  const use = 'tried' in found ? vscode.l10n.t('Choose Node.js…') : vscode.l10n.t('Use Node.js {0}', found.version);
  const detail = vscode.l10n.t(
    'Expected {0}; found {1}. To skip this question, set "runtimeExecutable" in launch.json.',
    own.wanted,
    own.tried.join(', '),
  );
  const message = vscode.l10n.t('The Node.js of this debug session cannot record a timeline.');
  const answer = await vscode.window.showWarningMessage(message, { modal: true, detail }, use, vscode.l10n.t('Debug Without Timeline'));
  if (answer !== use) return answer === undefined ? undefined : config;
  const node = 'tried' in found ? await findNodeToRun(configured, project ?? process.cwd()) : found;
  if (node === null) return undefined;
  accepted.add(node.path);
  return { ...config, runtimeExecutable: node.path };
}
