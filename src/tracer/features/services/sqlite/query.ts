// A statement of SQLite and its connection, whichever library has them.

import type { ValueHash } from '../../../../model/trace/commandContent.ts';
import type { SqliteLibrary } from '../../../sources/sqlite.ts';
import type { SqlShape } from '../content/draft.ts';
import { type Statement, unnamed } from '../decoder.ts';
import { readStatement } from '../sqlStatements.ts';
import { backtick, doubleQuote, SqlWords } from '../sqlWords.ts';

export interface Connection {
  readonly library: SqliteLibrary;
  readonly database: object;
  readonly id: number;
  readonly hash: ValueHash;
  /** According to its last record. */
  isInTransaction: boolean;
  isClosed: boolean;
}

export interface Query {
  readonly connection: Connection;
  readonly sql: string;
  readonly prepared?: object;
  /** The inputs that `bind` of better-sqlite3 has fixed. */
  bound?: readonly ValueHash[] | undefined;
  /** Read at its first record, like its shape. */
  statement?: Statement;
  shape?: SqlShape;
}

/** The method that has run a query. `next` is the first step of an iterator. */
export type Execution = 'exec' | 'run' | 'get' | 'all' | 'next';

export const pragma: Statement = { name: 'PRAGMA', role: 'other' };

const maxNamedLength = 4096;
// Captured at startup, because the program may replace it.
const bytesOf = Buffer.from.bind(Buffer);

export function nameQuery(sql: string): Statement {
  const bytes = bytesOf(sql.slice(0, maxNamedLength));
  const quote = sql.includes('`') ? backtick : doubleQuote;
  const statement = readStatement(bytes, 0, bytes.length, quote);
  // In `UPDATE OR IGNORE`, the word after the verb is no table.
  if (statement.name.toUpperCase() === 'UPDATE OR') return { name: 'UPDATE', role: 'write' };
  if (statement !== unnamed) return statement;
  const words = new SqlWords(bytes, 0, bytes.length, quote);
  return words.next() && words.text.toUpperCase() === pragma.name ? pragma : unnamed;
}
