// Lets the user select a running Node.js process to attach to.

import { basename } from 'node:path';
import * as vscode from 'vscode';
import { listNodeProcesses, type NodeProcess } from '../../host/attach/nodeProcess.ts';
import { cleanText } from '../../model/texts/cleanText.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { pathOf } from '../pathOf.ts';
import type { Program } from '../program.ts';

/** Returns undefined if there is none, or the user cancels. */
export async function pickProcess(): Promise<Program | undefined> {
  if (process.platform !== 'linux')
    return void vscode.window.showInformationMessage(vscode.l10n.t('Attaching is only supported on Linux.'));
  const isEditor = ({ command }: NodeProcess): boolean => command.some((word) => word.startsWith(vscode.env.appRoot));
  const items = listNodeProcesses()
    .filter((each) => !isEditor(each))
    .map(itemOf);
  if (items.length === 0) return void vscode.window.showInformationMessage(vscode.l10n.t('No running Node.js process was found.'));
  const placeHolder = vscode.l10n.t('Select the Node.js process to record');
  const workspaceFirst = items.toSorted((a, b) => Number(b.isInWorkspace) - Number(a.isInWorkspace));
  const picked = await vscode.window.showQuickPick(workspaceFirst, { placeHolder, matchOnDescription: true, matchOnDetail: true });
  return picked === undefined ? undefined : pickMode(picked.program);
}

async function pickMode(program: Program): Promise<Program | undefined> {
  const mode = await vscode.window.showQuickPick([
    { label: vscode.l10n.t('Record callbacks, promises and messages'), options: [] },
    {
      label: vscode.l10n.t('Also record functions that are already loaded'),
      detail: vscode.l10n.t('Replaces their code. This blocks the process for seconds, and may crash it.'),
      options: ['--live-edit'],
    },
  ]);
  return mode === undefined ? undefined : { ...program, args: [...mode.options, ...program.args] };
}

function itemOf({ identity: { pid }, command, cwd }: NodeProcess): vscode.QuickPickItem & { program: Program; isInWorkspace: boolean } {
  const [executable = '', ...args] = maskCommand(command);
  const own = vscode.workspace.getWorkspaceFolder(vscode.Uri.file(cwd));
  const folder = own ?? vscode.workspace.workspaceFolders?.[0];
  return {
    label: cleanText([basename(executable), ...args].join(' ')),
    description: String(pid),
    detail: cleanText(cwd),
    isInWorkspace: own !== undefined,
    program: {
      name: vscode.l10n.t('Process {0}', pid),
      kind: 'process',
      args: [String(pid)],
      cwd: folder ? pathOf(folder.uri) : cwd,
      folder,
    },
  };
}
