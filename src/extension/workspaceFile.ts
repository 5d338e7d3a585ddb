// Maps file names in a trace to workspace files, and back.

import { isAbsolute, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as vscode from 'vscode';
import { valueOrNull } from '../host/valueOrNull.ts';
import { pathOf } from './pathOf.ts';
import type { RecordedSources } from './recordedSources.ts';
import { isPackageFile } from './settings.ts';
import { findInWorkspace, realPath } from './workspacePath.ts';

const createdFolders = new Set<string>();

/** Treats a folder that the extension has created for the user, such as the sample, as a part of the workspace. */
export function includeFolder(path: string): void {
  createdFolders.add(path);
}

/** Returns the workspace file for an absolute path or URL; null if it is outside the workspace. */
export function findWorkspaceFile(file: string): vscode.Uri | null {
  const path = workspacePathOf(file);
  if (path === null) return null;
  const folders = [
    ...(vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri).filter(({ scheme }) => scheme === 'file'),
    ...Array.from(createdFolders, (folder) => vscode.Uri.file(folder)),
  ];
  const paths = folders.map((folder) => pathOf(folder));
  const found = findInWorkspace(paths, path);
  return found === null ? null : vscode.Uri.joinPath(folders[found.folder]!, found.relativePath.replaceAll(sep, '/'));
}

/** Like {@link findWorkspaceFile}, but returns null for the files of packages. */
export function workspaceFile(file: string): vscode.Uri | null {
  const uri = findWorkspaceFile(file);
  return uri !== null && isPackageFile(uri) ? null : uri;
}

/** The path of the file, its real path if they differ, and the paths that it has in the trace of `sources`. */
export function namesOf(file: vscode.Uri, sources?: RecordedSources): readonly string[] {
  return [...new Set([pathOf(file), realPath(pathOf(file)), ...(sources?.recordedAs(pathOf(file)) ?? [])])];
}

/** Returns null for other names, such as `node:fs`. */
export function workspacePathOf(file: string): string | null {
  const path = file.startsWith('file:') ? valueOrNull(() => fileURLToPath(file)) : file;
  return path !== null && isAbsolute(path) ? path : null;
}
