// Creates a folder with its parents. The `recursive` option of Node.js loops forever where a file system refuses with ENOENT, as /proc does.

import { existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/** @returns false if the folder existed. @throws the Node.js system error */
export function createFolders(folder: string, mode?: number): boolean {
  if (isFolder(folder)) return false;
  const parent = dirname(folder);
  if (parent !== folder && !existsSync(parent)) createFolders(parent, mode);
  try {
    mkdirSync(folder, { mode });
    return true;
  } catch (error) {
    // Another process has just created it.
    if (isFolder(folder)) return false;
    throw error;
  }
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}
