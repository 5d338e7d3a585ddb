// Reads the schedule of a cluster. It can come from anywhere, so what it runs is shown first, unless this user has run that here.

import { basename, dirname, resolve } from 'node:path';
import * as vscode from 'vscode';
import { findExploredCommand, readSchedule } from '../../host/explore/savedFailure.ts';
import { clusterOf } from '../../model/contract/cluster.ts';
import { type ClusterScheduleFile, isOfCluster } from '../../model/schedule/scheduleFile.ts';
import { titleOfSeveral } from '../../text/runTitle.ts';
import { invariantsFileOfProgram } from '../editor/invariantsFile.ts';
import { mayRun } from '../explore/launchSearch.ts';
import { pathOf } from '../pathOf.ts';
import type { Program } from '../program.ts';
import { confirmForeignCommand } from '../runs/confirmForeignCommand.ts';
import { enterSecrets } from '../runs/runAgain.ts';
import { commandArguments, folderFor } from './scheduleFiles.ts';

export interface OpenedSchedule {
  readonly file: ClusterScheduleFile;
  readonly program: Program;
  /** The last arguments of `replay`, with what the user has confirmed. */
  readonly tail: readonly string[];
}

/** Resolves to null if it must not run. @throws HostError, TraceFormatError */
export async function openSchedule(path: string): Promise<OpenedSchedule | null> {
  if (!mayRun()) return null;
  const file = readSchedule(path);
  if (!isOfCluster(file)) {
    void vscode.window.showInformationMessage(vscode.l10n.t('This is the schedule of a test. Replay it with "trace-concurrency replay".'));
    return null;
  }
  const own = findExploredCommand(file);
  const workspace = vscode.workspace.getWorkspaceFolder(vscode.Uri.file(path)) ?? vscode.workspace.workspaceFolders?.[0];
  const cwd = own !== null ? file.cwd : folderFor(path, file, workspace === undefined ? dirname(path) : pathOf(workspace.uri));
  const program: Program = {
    name: titleOfSeveral(file.command, undefined) ?? basename(file.command[0] ?? path),
    kind: clusterOf(file.command) !== null ? 'cluster' : file.isProgram ? 'program' : 'command',
    args: own ?? file.command,
    cwd,
    folder: vscode.workspace.getWorkspaceFolder(vscode.Uri.file(cwd)),
  };
  const invariants = file.invariants === null ? null : resolve(cwd, file.invariants);
  // The history of runs does not know the file of invariants, which is code too.
  if (own !== null && (invariants === null || invariants === invariantsFileOfProgram(program)?.path)) return { file, program, tail: [] };
  const args = (await confirm(program, invariants)) ? await enterSecrets(program.args) : null;
  if (args === null) return null;
  return { file, program, tail: [...(invariants === null ? [] : ['--invariants', invariants]), ...commandArguments(args, file.isProgram)] };
}

function confirm({ args, cwd }: Program, invariants: string | null): Promise<boolean> {
  return confirmForeignCommand(
    [...(invariants === null ? [] : ['--invariants', invariants]), ...args],
    cwd,
    vscode.l10n.t('This schedule may come from another machine. Do you want to run its command?'),
    vscode.l10n.t('This schedule may come from another machine, and its command is too long to be checked here. Run it in a terminal.'),
  );
}
