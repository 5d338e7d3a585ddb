// Creates a folder with its parents. The `recursive` option of Node.js loops forever where a file system refuses with ENOENT, as /proc does.

import { existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/** @returns false if the folder existed. @throws the Node.js system error */
export function createFolders(folder: string, mode?: number): boolean {
  const parent = dirname(folder);
  if (parent !== folder && !existsSync(parent)) createFolders(parent, mode);
  try {
    mkdirSync(folder, { mode });
    return true;
  } catch (error) {
    if (existsSync(folder) && statSync(folder).isDirectory()) return false;
    throw error;
  }
}
