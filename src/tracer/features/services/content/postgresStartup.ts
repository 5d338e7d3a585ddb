// Reads from the startup message of Postgres which tables and rows the connection sees.
//
//     user ann, options "-c search_path=a -c jit=off"      SET SESSION AUTHORIZATION 'ann'; SET search_path = a

import { choosesRows, unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { endOfText, textOf } from '../decoder.ts';
import { isIdentifier } from './draft.ts';
import type { ValueHasher } from './valueHasher.ts';

export interface Startup {
  readonly database: ValueHash;
  /**
   * For the later commands. A search path other than `public` is a part of it, so that the tables of two tenants also differ in a trace
   * that lacks the start of their connections.
   */
  readonly databaseWithPath: ValueHash;
  /** The statements that have the same effect as its settings. */
  readonly sql: string;
}

export function readStartup(hasher: ValueHasher, bytes: Buffer, start: number, end: number): Startup {
  const settings = readSettings(bytes, start, end);
  const user = settings.get('user');
  // Without a database, the server takes the name of the user.
  const name = settings.get('database') ?? user;
  const database = name === undefined ? unknownHash : hasher.ofLatin1(name);
  const path = settings.get('search_path') ?? 'public';
  const databaseWithPath = path === 'public' ? database : hasher.ofPair(database, hasher.ofLatin1(path));

  let sql = `SET SESSION AUTHORIZATION ${literalOf(user ?? '')}`;
  settings.forEach((value, setting) => {
    // At the start, that is the name of the program.
    if (setting === 'application_name' || !isIdentifier(setting) || !choosesRows(setting)) return;
    sql += `; SET ${setting} = ${setting === 'search_path' && isListOfNames(value) ? value : literalOf(value)}`;
  });
  return { database, databaseWithPath, sql };
}

/** A setting of the message itself overrides one among its options. */
function readSettings(bytes: Buffer, start: number, end: number): ReadonlyMap<string, string> {
  const settings = new Map<string, string>();
  for (let at = start; at < end;) {
    const value = endOfText(bytes, at, end) + 1;
    const name = textOf(bytes, at, value - 1);
    at = endOfText(bytes, value, end) + 1;
    settings.set(name, textOf(bytes, value, at - 1));
  }
  const all = readOptions(settings.get('options') ?? '');
  settings.forEach((value, name) => void all.set(name, value));
  return all;
}

/** As in `-c a=1 -cb=2 --c=3`. The last one holds, and a backslash escapes a space. */
function readOptions(options: string): Map<string, string> {
  const settings = new Map<string, string>();
  for (let at = 0; at < options.length; at++) {
    let word = '';
    for (; at < options.length && options[at] !== ' '; at++) word += options[options[at] === '\\' ? ++at : at] ?? '';
    const sign = word.indexOf('=');
    if (sign > 0) settings.set(word.slice(word[0] === '-' ? 2 : 0, sign).toLowerCase(), word.slice(sign + 1));
  }
  return settings;
}

function isListOfNames(text: string): boolean {
  for (let at = 0; at < text.length; at++) if (!isIdentifier(`a${text[at]}`) && !'", '.includes(text[at]!)) return false;
  return text !== '';
}

function literalOf(text: string): string {
  let literal = '';
  for (let at = 0; at < text.length; at++) literal += text[at] === "'" || text[at] === '\\' ? `\\${text[at]}` : text[at];
  return `E'${literal}'`;
}
