// Reads from the startup message of Postgres which tables the connection sees.

import { unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { endOfText, textOf } from '../decoder.ts';
import type { ValueHasher } from './valueHasher.ts';

const pathOption = 'search_path=';

/** A search path other than `public` counts as a part of the database, so that the tables of two tenants differ. */
export function hashOfDatabase(hasher: ValueHasher, bytes: Buffer, start: number, end: number): ValueHash {
  const settings = new Map<string, string>();
  for (let at = start; at < end; ) {
    const value = endOfText(bytes, at, end) + 1;
    const name = textOf(bytes, at, value - 1);
    at = endOfText(bytes, value, end) + 1;
    settings.set(name, textOf(bytes, value, at - 1));
  }

  // Without a database, the server takes the name of the user.
  const name = settings.get('database') ?? settings.get('user');
  if (name === undefined) return unknownHash;
  const database = hasher.ofLatin1(name);
  const path = settings.get('search_path') ?? searchPathIn(settings.get('options') ?? '');
  return path === '' || path === 'public' ? database : hasher.ofPair(database, hasher.ofLatin1(path));
}

/** As in `-c search_path=a`. The last one holds, and a backslash escapes a space. */
function searchPathIn(options: string): string {
  const start = options.lastIndexOf(pathOption);
  if (start < 0) return '';
  let path = '';
  for (let at = start + pathOption.length; at < options.length && options[at] !== ' '; at++) {
    if (options[at] === '\\') at++;
    path += options[at] ?? '';
  }
  return path;
}
