// Counts requests that have occurred before, and can drop them. They are kept in a temporary file, so memory does not grow.

import { hash } from 'node:crypto';
import { DatabaseSync } from 'node:sqlite';
import type { Entry, Range, Ranges } from '../urls.ts';

function keyOf({ url, method, bodyHash, headers }: Entry): string {
  return (method ?? headers) === undefined
    ? url.toWellFormed()
    : hash('sha256', JSON.stringify([url, method, bodyHash, headers]), 'base64');
}

const isBefore = (a: string, b: string): boolean => (a.length === b.length ? a < b : a.length < b.length);

/** An export that is sorted by ID needs no search for duplicates. */
export const isAscending = (range: Range): boolean => range.map(keyOf).every((key, at, keys) => at === 0 || isBefore(keys[at - 1], key));

export async function* findDuplicates(ranges: Ranges, drops: boolean, onFound: (count: number) => void): Ranges {
  // Without a name, SQLite creates a file that disappears with the process.
  const database = new DatabaseSync('');
  try {
    database.exec('PRAGMA journal_mode = OFF; PRAGMA cache_size = -8000; CREATE TABLE seen (key TEXT PRIMARY KEY) WITHOUT ROWID; BEGIN');
    const insert = database.prepare(`INSERT OR IGNORE INTO seen SELECT value FROM json_each(?) ${drops ? 'RETURNING key' : ''}`);
    for await (const range of ranges) {
      const keys = range.map(keyOf);
      const added = drops ? new Set(insert.all(JSON.stringify(keys)).map(({ key }) => key)) : undefined;
      onFound(range.length - (added?.size ?? Number(insert.run(JSON.stringify(keys)).changes)));
      yield added ? range.filter((_, index) => added.delete(keys[index])) : range;
    }
  } finally {
    database.close();
  }
}
