// Finds the file with the invariants for a trace: the one that the setting names, or one beside the program.

import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import * as vscode from 'vscode';
import { openCacheFolder } from '../../host/files/cacheFolder.ts';
import { foldersOfProgram } from '../../host/traces/foldersOfProgram.ts';
import { findRecordedCommand } from '../../host/traces/runHistory.ts';
import { pathOf } from '../pathOf.ts';
import type { Program } from '../program.ts';
import { readRunAt } from '../readRun.ts';
import { readSettings } from '../settings.ts';
import type { InvariantsFile } from './workerMessages.ts';

const usualNames = ['ts', 'mts', 'cts', 'js', 'mjs', 'cjs'].map((extension) => `invariants.${extension}`);

/** The file is code, and a trace can come from anywhere. So it is only looked for beside a program that this user has run here. */
export function invariantsFileOf(trace: vscode.Uri): InvariantsFile | null {
  const workspace = vscode.workspace.getWorkspaceFolder(trace) ?? vscode.workspace.workspaceFolders?.[0];
  return findInvariants(workspace, foldersOfOwnRun(trace));
}

/** For a program that the user has chosen to run. */
export function invariantsFileOfProgram({ folder, args, cwd }: Program): InvariantsFile | null {
  return findInvariants(folder, foldersOfProgram({ command: args, cwd }));
}

function findInvariants(workspace: vscode.WorkspaceFolder | undefined, folders: readonly string[]): InvariantsFile | null {
  const { invariants } = readSettings(workspace?.uri);
  const beside = folders.flatMap((folder) => [invariants || [], usualNames].flat().map((name) => resolve(folder, name)));
  const named = isAbsolute(invariants)
    ? invariants
    : invariants !== '' && workspace !== undefined
      ? join(pathOf(workspace.uri), invariants)
      : null;
  const path = (isAbsolute(invariants) ? null : beside.find(existsSync)) ?? named;
  if (path === null) return null;
  const obstacle = vscode.workspace.isTrusted ? null : vscode.l10n.t('Code does not run in Restricted Mode.');
  return {
    path,
    isNamed: invariants !== '' && (path === named || !usualNames.some((name) => join(dirname(path), name) === path)),
    obstacle,
  };
}

function foldersOfOwnRun(trace: vscode.Uri): readonly string[] {
  const manifest = trace.scheme === 'file' ? readRunAt(pathOf(trace))?.manifest : null;
  const history = openCacheFolder(process.env);
  if (manifest == null || history === null) return [];
  const runs = manifest.merged?.runs.map((run) => run.manifest) ?? [manifest];
  return runs.flatMap((run) => (findRecordedCommand(history, run) === null ? [] : foldersOfProgram(run)));
}
