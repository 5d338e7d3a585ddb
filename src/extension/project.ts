// Finds the project of a program: the nearest folder with a package.json. Its name tells `raft: main.ts` from `rpc: main.ts`.

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as vscode from 'vscode';
import { attempt } from '../model/attempt.ts';
import { cleanText } from '../model/texts/cleanText.ts';
import { pathOf } from './pathOf.ts';
import type { Program } from './program.ts';
import { findWorkspaceFile } from './workspaceFile.ts';
import { foldersAbove } from './workspacePath.ts';

/** The folder of its source file, or else its working directory. */
export function folderOfProgram({ kind, args, cwd }: Program): string {
  return kind === 'program' ? resolve(cwd, args[0]!, '..') : cwd;
}

/** Without a package.json, the workspace folder. Null outside the workspace, where nothing is read, because a trace can name any path. */
function projectOf(program: Program): vscode.Uri | null {
  const folders = foldersAbove(join(folderOfProgram(program), 'package.json'));
  const candidates = folders.flatMap((folder) => findWorkspaceFile(join(folder, 'package.json')) ?? []);
  const manifest = candidates.find((file) => existsSync(pathOf(file))) ?? candidates.at(-1);
  return manifest === undefined ? null : vscode.Uri.joinPath(manifest, '..');
}

/** False if either project is unknown. */
export function areOfDifferentProjects(one: Program, other: Program): boolean {
  const projects = [one, other].flatMap((program) => projectOf(program) ?? []);
  return new Set(projects.map((project) => pathOf(project))).size > 1;
}

/** Empty if the project is unknown, or is the whole workspace. */
export function nameOfProject(program: Program): string {
  const project = projectOf(program);
  if (project === null) return '';
  const folder = vscode.workspace.getWorkspaceFolder(project);
  if (folder === undefined) return nameOfPackage(project);
  if (pathOf(folder.uri) !== pathOf(project)) return cleanText(vscode.workspace.asRelativePath(project));
  return vscode.workspace.workspaceFolders?.length === 1 ? '' : folder.name;
}

function nameOfPackage(project: vscode.Uri): string {
  const name: unknown = attempt(() => JSON.parse(readFileSync(join(pathOf(project), 'package.json'), 'utf8')).name);
  return typeof name === 'string' ? cleanText(name) : '';
}
