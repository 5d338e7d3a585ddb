// Records the programs of JavaScript Debug Terminals, which start without a debug configuration.

import * as vscode from 'vscode';
import { autoVariable } from '../../host/auto/autoRecording.ts';
import type { AutoRuns } from '../runs/autoRuns.ts';
import { readSettings, settingsSection } from '../settings.ts';
import { debugTag } from './debugRuns.ts';

/** The API that js-debug exports. */
interface JsDebug {
  registerDebugTerminalOptionsProvider(provider: {
    provideTerminalOptions(options: vscode.TerminalOptions): vscode.TerminalOptions;
  }): vscode.Disposable;
}

export async function openDebugTerminal(autoRuns: AutoRuns): Promise<void> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  const folder = folders.length > 1 ? await vscode.window.showWorkspaceFolderPick() : folders[0];
  if (folder === undefined && folders.length > 1) return;
  const configured = vscode.workspace.getConfiguration('debug.javascript').get<vscode.TerminalOptions>('terminalOptions');
  const env = withRecording(autoRuns, folder, configured?.env);
  await vscode.commands.executeCommand('extension.js-debug.createDebuggerTerminal', undefined, folder, { env });
}

/** Applies the setting `recordDebugSessions` to new debug terminals. Does not activate js-debug while the setting is off. */
export function registerDebugTerminals(autoRuns: AutoRuns): vscode.Disposable {
  const provideTerminalOptions = (options: vscode.TerminalOptions): vscode.TerminalOptions => {
    const { cwd, env } = options;
    const folder = typeof cwd === 'string' ? vscode.workspace.getWorkspaceFolder(vscode.Uri.file(cwd)) : undefined;
    if (env?.[autoVariable] !== undefined || !readSettings(folder?.uri).recordDebugSessions) return options;
    return { ...options, env: withRecording(autoRuns, folder, env) };
  };
  let registration: Thenable<vscode.Disposable> | undefined;
  const registerIfEnabled = (): void => {
    if (!(vscode.workspace.workspaceFolders ?? [undefined]).some((folder) => readSettings(folder?.uri).recordDebugSessions)) return;
    const jsDebug = vscode.extensions.getExtension<JsDebug>('ms-vscode.js-debug');
    registration ??= jsDebug?.activate().then((api) => api.registerDebugTerminalOptionsProvider({ provideTerminalOptions }));
  };
  registerIfEnabled();
  return vscode.Disposable.from(
    vscode.workspace.onDidChangeConfiguration((change) => change.affectsConfiguration(settingsSection) && registerIfEnabled()),
    { dispose: () => registration?.then((registered) => registered.dispose()) },
  );
}

export function hasRecordedTerminal(): boolean {
  return vscode.window.terminals.some(({ creationOptions }) => 'env' in creationOptions && Boolean(creationOptions.env?.[autoVariable]));
}

type Environment = NonNullable<vscode.TerminalOptions['env']>;

function withRecording(autoRuns: AutoRuns, folder: vscode.WorkspaceFolder | undefined, env: Environment = {}): Environment {
  return { ...env, ...autoRuns.environmentFor({ folder, tag: debugTag, isDebugged: true }, env) };
}
