// A program to trace (a source file, an npm script or a running process), and the file that a command refers to.

import { basename, dirname, resolve } from 'node:path';
import * as vscode from 'vscode';
import { clusterOf } from '../model/contract/cluster.ts';
import type { RunManifest } from '../model/contract/launch.ts';
import { isNodeCommand } from '../model/contract/nodeCommand.ts';
import { outlineCommand } from '../model/texts/commandOutline.ts';
import { maskCommand } from '../model/texts/secrets.ts';
import { titleOfProgram, titleOfSeveral } from '../text/runTitle.ts';
import { titleOfTests } from '../text/testTitle.ts';
import { pathOf } from './pathOf.ts';
import { type ListedRun, readRunAt } from './readRun.ts';
import { runCommand } from './runCommand.ts';
import { saveBeforeRun } from './saveBeforeRun.ts';
import { readSettings } from './settings.ts';
import { type App, appOf } from './subproject.ts';
import { findWorkspaceFile } from './workspaceFile.ts';

export interface Program {
  /** Display name, such as `crawler.ts` or `npm run test`. */
  readonly name: string;
  /** `program`: `args` are a source file and its arguments. `command`: they are a complete command. `process`: those of `attach`.
   * `cluster`: the options `--start`, and a client. */
  readonly kind: 'program' | 'command' | 'process' | 'cluster';
  readonly args: readonly string[];
  readonly cwd: string;
  /** Determines the settings and the traces folder; undefined if the program is outside the workspace. */
  readonly folder: vscode.WorkspaceFolder | undefined;
}

/** The program of a run that has a command. Secrets in its arguments are masked. */
export function programOf(manifest: RunManifest): Program {
  const first = manifest.command[0]!;
  const cwd = resolve(manifest.cwd);
  return {
    name: titleOfSeveral(manifest.command, undefined) ?? titleOfProgram(manifest.command),
    kind: clusterOf(manifest.command) !== null ? 'cluster' : /^[^-].*\.[cm]?[jt]sx?$/s.test(first) ? 'program' : 'command',
    args: manifest.command,
    cwd,
    folder: vscode.workspace.getWorkspaceFolder(vscode.Uri.file(cwd)),
  };
}

/**
 * Equal for the runs of one program. A file is the same program with or without `node` and its switches, and from any folder.
 * Tests are the same with any options of their runner.
 */
export function identityOf({ args, cwd }: Pick<Program, 'args' | 'cwd'>): string {
  const command = outlineCommand(maskCommand(args));
  const tests = titleOfTests(command);
  if (tests !== null) return JSON.stringify([resolve(cwd, command.at(-1)!), tests]);

  const [first = '', ...rest] = isNodeCommand(command[0] ?? '') ? withoutSwitches(command.slice(1)) : command;
  const isFile = sourceName.test(first) && !first.startsWith('-') && !first.includes('node_modules');
  return JSON.stringify(isFile ? [resolve(cwd, first), ...rest] : [cwd, first, ...rest]);
}

/** An option with a value stays, because it can select a test, or the port of one of two servers. */
function withoutSwitches(argsOfNode: readonly string[]): readonly string[] {
  const operandAt = argsOfNode.findIndex((word) => !word.startsWith('-'));
  return argsOfNode.filter((word, at) => at >= operandAt || word.includes('='));
}

/** Undefined if the run or its command is unknown. */
export function programOfRun(run: ListedRun | null): Program | undefined {
  return run?.manifest?.command.length ? programOf(run.manifest) : undefined;
}

export function programOfTrace(trace: vscode.Uri | null): Program | undefined {
  return trace?.scheme === 'file' ? programOfRun(readRunAt(pathOf(trace))) : undefined;
}

/** A source file, with the arguments from the settings. */
export function programOfFile(file: vscode.Uri): Program {
  const folder = vscode.workspace.getWorkspaceFolder(file);
  const args = [pathOf(file), ...readSettings(file).arguments];
  return { name: basename(pathOf(file)), kind: 'program', args, cwd: folder ? pathOf(folder.uri) : dirname(pathOf(file)), folder };
}

/** Runs in the folder of its project and without arguments, as `npm run dev` does. */
export function programOfApp({ program, cwd }: App): Program {
  const folder = vscode.workspace.getWorkspaceFolder(vscode.Uri.file(program));
  return { name: basename(program), kind: 'program', args: [program], cwd, folder };
}

/** The app whose main file the program runs. */
export function appOfProgram(program: Program): App | undefined {
  const file = program.kind === 'program' ? findWorkspaceFile(resolve(program.cwd, program.args[0]!)) : null;
  if (file === null) return undefined;
  const app = appOf(file);
  return app?.program === pathOf(file) ? app : undefined;
}

const sourceName = /\.[cm]?[jt]sx?$/;

/** Saves all files, and returns the one at `uri`, or else the one that the user sees. Resolves to null if there is none, after saying so. */
export async function currentFile(uri: vscode.Uri | undefined): Promise<vscode.Uri | null> {
  const candidates = uri === undefined ? listVisibleFiles() : [uri].filter(isSource);
  const hidden = uri === undefined && candidates.length === 0 ? listOpenFiles() : [];
  if (candidates.length + hidden.length === 0) {
    void offerFiles();
    return null;
  }
  const chosen = candidates.length === 1 ? candidates[0] : await pickFile([...candidates, ...hidden]);
  if (chosen === undefined) return null;
  return (await saveBeforeRun()) ? chosen : null;
}

export function isSource({ scheme, path }: vscode.Uri): boolean {
  return scheme === 'file' && sourceName.test(path);
}

function distinctSources(files: readonly vscode.Uri[]): readonly vscode.Uri[] {
  return [...new Map(files.filter(isSource).map((file) => [file.toString(), file])).values()];
}

/** Only the active one, if that is a source file. */
function listVisibleFiles(): readonly vscode.Uri[] {
  const active = vscode.window.activeTextEditor?.document.uri;
  if (active !== undefined && isSource(active)) return [active];
  return distinctSources(vscode.window.visibleTextEditors.map(({ document }) => document.uri));
}

function listOpenFiles(): readonly vscode.Uri[] {
  const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs);
  return distinctSources(tabs.flatMap(({ input }) => (input instanceof vscode.TabInputText ? [input.uri] : [])));
}

async function pickFile(files: readonly vscode.Uri[]): Promise<vscode.Uri | undefined> {
  const items = files.map((file) => ({ label: basename(pathOf(file)), description: vscode.workspace.asRelativePath(file), file }));
  return (await vscode.window.showQuickPick(items, { placeHolder: vscode.l10n.t('Select the file to run') }))?.file;
}

async function offerFiles(): Promise<void> {
  const open = vscode.l10n.t('Open File…');
  const sample = vscode.l10n.t('Run the Sample');
  const answer = await vscode.window.showInformationMessage(vscode.l10n.t('Open a TypeScript or JavaScript file to run it.'), open, sample);
  const openCommand = vscode.workspace.workspaceFolders?.length ? 'workbench.action.quickOpen' : 'workbench.action.files.openFile';
  if (answer === open) await vscode.commands.executeCommand(openCommand);
  else if (answer === sample) await runCommand('runSample');
}
