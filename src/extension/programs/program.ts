// A program to trace: a source file, an npm script or a running process.

import { basename, dirname, resolve } from 'node:path';
import * as vscode from 'vscode';
import type { RunManifest } from '../../model/launch.ts';
import { readSettings } from '../settings.ts';

export interface Program {
  /** Display name, such as `crawler.ts` or `npm run test`. */
  readonly name: string;
  /** `program`: `args` are a source file and its arguments. `command`: they are a complete command. `process`: those of `attach`. */
  readonly kind: 'program' | 'command' | 'process';
  readonly args: readonly string[];
  readonly cwd: string;
  /** Determines the settings and the traces folder; undefined if the program is outside the workspace. */
  readonly folder: vscode.WorkspaceFolder | undefined;
}

/** The program of a run that has a command. Secrets in its arguments are masked. */
export function programOf(manifest: RunManifest): Program {
  const [first, ...rest] = manifest.command as [string, ...string[]];
  const cwd = resolve(manifest.cwd);
  return {
    name: [basename(first), ...rest].join(' '),
    kind: /^[^-].*\.[cm]?[jt]sx?$/s.test(first) ? 'program' : 'command',
    args: manifest.command,
    cwd,
    folder: vscode.workspace.getWorkspaceFolder(vscode.Uri.file(cwd)),
  };
}

/** A source file, with the arguments from the settings. */
export function programOfFile(file: vscode.Uri): Program {
  const folder = vscode.workspace.getWorkspaceFolder(file);
  const args = [file.fsPath, ...readSettings(file).arguments];
  return { name: basename(file.fsPath), kind: 'program', args, cwd: folder?.uri.fsPath ?? dirname(file.fsPath), folder };
}

const sourceName = /\.[cm]?[jt]sx?$/;

/** Saves and returns the file at `uri`, or the one in the active editor. Shows a message and returns null if it can't be run. */
export async function currentFile(uri: vscode.Uri | undefined): Promise<vscode.Uri | null> {
  const chosen = uri ?? vscode.window.activeTextEditor?.document.uri;
  if (chosen === undefined || chosen.scheme !== 'file' || !sourceName.test(chosen.path)) {
    void vscode.window.showInformationMessage(vscode.l10n.t('Open a TypeScript or JavaScript file to run it.'));
    return null;
  }
  const open = vscode.workspace.textDocuments.find((document) => document.uri.toString() === chosen.toString());
  if (open?.isDirty && !(await open.save())) return null;
  return chosen;
}
