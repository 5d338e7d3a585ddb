// Decides whether a file belongs to the workspace. A trace is untrusted, and may name any file.

import { realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { valueOrNull } from '../host/valueOrNull.ts';

export interface WorkspacePath {
  /** Index of the workspace folder. */
  readonly folder: number;
  readonly relativePath: string;
}

/**
 * Returns null if the file is outside all folders, also if only a symbolic link leads out of them. The result has no `..`, so open that
 * path and not the given one.
 * @param folders - absolute paths of the workspace folders
 * @param path - an absolute path. Files outside are not accessed, because that could connect to another machine
 */
export function findInWorkspace(folders: readonly string[], path: string): WorkspacePath | null {
  // Node.js resolves symbolic links in file names, but the workspace may have been opened through one.
  const realFolders = folders.map(realPath);
  const found = findInFolders(folders, path) ?? findInFolders(realFolders, path);
  if (found === null) return null;
  const target = realPath(join(realFolders[found.folder]!, found.relativePath));
  return findInFolders(realFolders, target) === null ? null : found;
}

function findInFolders(folders: readonly string[], path: string): WorkspacePath | null {
  for (const [folder, root] of folders.entries()) {
    const relativePath = relative(root, path);
    if (relativePath !== '' && !isAbsolute(relativePath) && relativePath.split(sep)[0] !== '..') return { folder, relativePath };
  }
  return null;
}

/** Returns `path` itself if it does not exist. */
export function realPath(path: string): string {
  return valueOrNull(() => realpathSync.native(path)) ?? path;
}

/** The nearest folder comes first. */
export function foldersAbove(path: string): readonly string[] {
  const parent = dirname(path);
  return parent === path ? [] : [parent, ...foldersAbove(parent)];
}
