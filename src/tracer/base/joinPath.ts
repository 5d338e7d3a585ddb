// Joins paths without the program's code. `path.join` of Node.js 24 calls `Array.prototype.push`, which the program can replace.

import { normalize, sep } from 'node:path';

/** Like `path.join`. */
export function join(...parts: readonly string[]): string {
  let path = '';
  for (const part of parts) {
    const needsSeparator = path !== '' && part !== '' && !path.endsWith(sep);
    path += needsSeparator ? sep + part : part;
  }
  return normalize(path);
}
