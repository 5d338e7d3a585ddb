// The path of a file as its user writes it.

import { resolve } from 'node:path';

/** On Windows, Node.js passes `\\?\C:\file` or `\\?\UNC\server\file` to its native functions. */
export function absolutePath(path: string): string {
  const file = resolve(path);
  if (!file.startsWith('\\\\?\\')) return file;
  return file.startsWith('UNC\\', 4) ? `\\${file.slice(7)}` : file.slice(4);
}
