// Adds the command line to the dev dependencies of a project, from the files of the extension.

import { dirname } from 'node:path';
import * as vscode from 'vscode';
import { runNpm } from '../../host/nodes/runNpm.ts';
import { findAddCommand, findPackageFolder, packCommandLine } from './commandLinePackage.ts';
import type { ExploredProgram } from './exploration.ts';

/** Another package manager than npm gets its command in a terminal. Shows the result. @param extension - the folder of the extension */
export async function installPackage({ file, folder, cwd }: ExploredProgram, extension: string): Promise<void> {
  const project = findPackageFolder(dirname(file), folder?.uri.fsPath ?? cwd);
  const options = {
    location: vscode.ProgressLocation.Notification,
    title: vscode.l10n.t('Installing trace-concurrency'),
    cancellable: true,
  };
  await vscode.window.withProgress(options, async (_progress, token) => {
    const abort = new AbortController();
    token.onCancellationRequested(() => abort.abort());
    try {
      await install(project, extension, abort.signal);
    } catch (error) {
      if (!abort.signal.aborted)
        void vscode.window.showErrorMessage(vscode.l10n.t('Could not install trace-concurrency: {0}', (error as Error).message));
    }
  });
}

async function install(project: string, extension: string, signal: AbortSignal): Promise<void> {
  const archive = await packCommandLine(extension, project, signal);
  const [manager, ...args] = findAddCommand(project, archive);
  if (manager !== 'npm') {
    const terminal = vscode.window.createTerminal({ name: manager, cwd: project });
    terminal.sendText([manager, ...args].join(' '));
    terminal.show(true);
    void vscode.window.showInformationMessage(
      vscode.l10n.t('{0} installs trace-concurrency in the terminal. Commit {1} too.', manager, archive),
    );
    return;
  }
  const failure = await runNpm(args, { cwd: project, environment: process.env, signal });
  if (failure !== null) throw new Error(failure);
  void vscode.window.showInformationMessage(vscode.l10n.t('trace-concurrency was installed. Commit {0} too.', archive));
}
