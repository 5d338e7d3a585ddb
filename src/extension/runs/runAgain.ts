// Repeats a run. A trace can come from anywhere, so its command is shown first, unless this user has run it on this machine.

import { resolve } from 'node:path';
import * as vscode from 'vscode';
import { openCacheFolder } from '../../host/files/cacheFolder.ts';
import { findRecordedCommand } from '../../host/traces/runHistory.ts';
import type { RunManifest } from '../../model/contract/launch.ts';
import { mask } from '../../model/texts/secrets.ts';
import { type Program, programOf } from '../program.ts';
import type { ListedRun } from '../readRun.ts';
import { confirmForeignCommand } from './confirmForeignCommand.ts';

/** The program of a run; null if the trace does not contain its command, or the user cancels. */
export async function programToRepeat({ manifest }: ListedRun): Promise<Program | null> {
  if (manifest === null || manifest.command.length === 0) {
    showNoCommand();
    return null;
  }
  const history = openCacheFolder(process.env);
  const ownCommand = history === null ? null : findRecordedCommand(history, manifest);
  if (ownCommand === null && !(await confirmCommand(manifest))) return null;
  const args = await enterSecrets(ownCommand ?? manifest.command);
  return args === null ? null : { ...programOf(manifest), args };
}

export function showNoCommand(): void {
  void vscode.window.showInformationMessage(vscode.l10n.t('The command of this trace is unknown, so it cannot be run again.'));
}

function confirmCommand({ command, cwd }: RunManifest): Promise<boolean> {
  return confirmForeignCommand(
    command,
    resolve(cwd),
    vscode.l10n.t('This trace may come from another machine. Do you want to run its command?'),
    vscode.l10n.t('This trace may come from another machine, and its command is too long to be checked here. Run it in a terminal.'),
  );
}

/** Asks for each secret that the trace does not contain. Returns null if the user cancels. */
export async function enterSecrets(command: readonly string[]): Promise<readonly string[] | null> {
  const args = [...command];
  for (const [index, argument] of command.entries()) {
    const [start, ...others] = argument.split(mask);
    args[index] = start!;
    for (const rest of others) {
      const shown = argument === mask ? `${command[index - 1]} ${mask}` : argument;
      const secret = await vscode.window.showInputBox({
        prompt: vscode.l10n.t('The trace does not contain the secret in {0}. Enter it to run the program again.', shown),
        password: true,
        ignoreFocusOut: true,
      });
      if (secret === undefined) return null;
      args[index] += secret + rest;
    }
  }
  return args;
}
