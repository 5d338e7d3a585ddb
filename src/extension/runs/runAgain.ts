// Repeats a run. A trace can come from anywhere, so its command is shown first, unless this user has run it on this machine.

import { resolve } from 'node:path';
import * as vscode from 'vscode';
import { openCacheFolder } from '../../host/files/cacheFolder.ts';
import { furtherOptions } from '../../host/launch/furtherOptions.ts';
import { findRecordedCommand } from '../../host/traces/runHistory.ts';
import type { RunManifest } from '../../model/contract/launch.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import { mask } from '../../model/texts/secrets.ts';
import { isFurtherValues } from '../../protocol/values.ts';
import { choose, recordingOf } from '../choices.ts';
import { type ChoiceChange, changeChoices, choicesOf } from '../fields/programChoices.ts';
import { pathOf } from '../pathOf.ts';
import { type Program, programOf } from '../program.ts';
import { type ListedRun, readRunAt } from '../readRun.ts';
import { runCommand } from '../runCommand.ts';
import { readSettings } from '../settings.ts';
import { confirmForeignCommand } from './confirmForeignCommand.ts';
import { LaunchedRun } from './launchedRun.ts';
import { type RunDependencies, startRun } from './startRun.ts';

/** Resolves to undefined if the user cancels. */
export type DecideChange = (program: Program, trace: vscode.Uri) => ChoiceChange | undefined | Promise<ChoiceChange | undefined>;

/** Remembers the change for the program. A program that still runs is restarted. */
export async function runAgainFromTrace(trace: vscode.Uri, dependencies: RunDependencies, decide?: DecideChange): Promise<void> {
  const { activeRuns, context } = dependencies;
  const activeRun = activeRuns.find(pathOf(trace));
  if (activeRun?.program.kind === 'process')
    return void vscode.window.showInformationMessage(vscode.l10n.t('This window did not start the program. Stop it where it was started.'));
  const run = trace.scheme === 'file' ? readRunAt(pathOf(trace)) : null;
  const simulated = run?.manifest && isSimulated(run.manifest) ? programOf(run.manifest) : null;
  // A run that ended without a trace has no command on disk.
  const program = simulated ?? (run === null ? activeRuns.findStarted(pathOf(trace))?.program : await programToRepeat(run));
  if (program === undefined) return showNoCommand();
  if (program === null) return;
  const change = decide === undefined ? { on: [] } : await decide(program, trace);
  if (change === undefined || !(await changeChoices(program, context.workspaceState, change))) return;
  const hasVariables = recordingOf(choicesOf(program, context.workspaceState)).options.variablesIn !== undefined;
  // Its command alone would start the real cluster, without its faults.
  if (simulated !== null) return void (await runCommand('replaySchedule', trace, hasVariables ? 'variables' : undefined));
  if (hasVariables && activeRun !== undefined && !(activeRun instanceof LaunchedRun) && vscode.debug.activeDebugSession !== undefined)
    void vscode.window.showInformationMessage(
      vscode.l10n.t('Variables cannot be recorded under a debugger, so the program runs without one.'),
    );
  await startRun(program, dependencies, activeRun);
}

/** The files that `further` names replace the globs of the setting, so that the budget of values lasts for them. */
export function withVariables({ folder }: Program, further: unknown): ChoiceChange {
  if (!isFurtherValues(further)) return { on: choose('variables') };
  const added = furtherOptions(further.files, further.packageName).flatMap(([option, path]) => choose(option.slice(2), [path]));
  const off = further.packageName === '' ? readSettings(folder?.uri).choices.filter(({ option }) => option === 'variables-in') : [];
  return { on: [...choose('variables'), ...added], off };
}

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
