// The path of a file as its user writes it.

import { resolve } from 'node:path';
import { attempt } from '../../model/attempt.ts';

// Captured at startup, because the program may replace it.
const currentFolder: () => string = process.cwd.bind(process);

/** A relative path stays as it is if the current folder was deleted. */
export function absolutePath(path: string): string {
  const folder = attempt(currentFolder);
  const own = withoutNamespace(path);
  return folder === undefined ? own : resolve(folder, own);
}

/** On Windows, Node.js passes `\\?\C:\file` or `\\?\UNC\server\file` to its native functions. */
export function withoutNamespace(path: string): string {
  if (!path.startsWith('\\\\?\\')) return path;
  return path.startsWith('UNC\\', 4) ? `\\${path.slice(7)}` : path.slice(4);
}
