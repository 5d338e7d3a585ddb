// Determines from the settings how the tools for coding agents start the command line.

import { join } from 'node:path';
import * as vscode from 'vscode';
import type { ToolLaunch } from '../../host/callTool.ts';
import { findNode } from '../programs/findNode.ts';
import { recordingOf } from '../runs/recordingSettings.ts';
import { readSettings, tracesFolderOf } from '../settings.ts';

/** The folder in which the tools run; undefined if they must not run. */
export function toolFolder(): vscode.WorkspaceFolder | undefined {
  return vscode.workspace.isTrusted ? vscode.workspace.workspaceFolders?.find(({ uri }) => uri.scheme === 'file') : undefined;
}

/** @throws Error without a trusted folder or a supported Node.js */
export async function toolLaunch(extensionPath: string): Promise<ToolLaunch> {
  const folder = toolFolder();
  if (folder === undefined) throw new Error(vscode.l10n.t('Open a trusted folder to use this tool.'));
  const settings = readSettings(folder.uri);
  const { node: configured, environment, ignoredRules } = settings;
  const node = await findNode(configured, folder.uri.fsPath);
  if ('tried' in node)
    throw new Error(vscode.l10n.t('No supported Node.js was found. Expected {0}; found {1}.', node.wanted, node.tried.join(', ')));
  return {
    node: node.path,
    commandLine: join(extensionPath, 'dist', 'cli.cjs'),
    options: [
      '--traces',
      tracesFolderOf(folder),
      // An agent can't resume a recording.
      ...recordingOf({ ...settings, startPaused: false }).args,
      ...(ignoredRules.length === 0 ? [] : ['--ignore', ignoredRules.join(',')]),
    ],
    cwd: folder.uri.fsPath,
    environment,
  };
}
