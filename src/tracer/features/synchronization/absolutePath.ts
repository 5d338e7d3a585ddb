// The path of a file as its user writes it.

import { resolve } from 'node:path';

export function absolutePath(path: string): string {
  return resolve(withoutNamespace(path));
}

/** On Windows, Node.js passes `\\?\C:\file` or `\\?\UNC\server\file` to its native functions. */
export function withoutNamespace(path: string): string {
  if (!path.startsWith('\\\\?\\')) return path;
  return path.startsWith('UNC\\', 4) ? `\\${path.slice(7)}` : path.slice(4);
}
