// Counts requests that have occurred before, and can drop them. They are kept in a temporary file, so memory does not grow.

import { hash } from 'node:crypto';
import { DatabaseSync } from 'node:sqlite';
import type { Entry, Ranges } from '../urls.ts';

function keyOf({ url, method, bodyHash, headers }: Entry): string {
  return (method ?? headers) === undefined
    ? url.toWellFormed()
    : hash('sha256', JSON.stringify([url, method, bodyHash, headers]), 'base64');
}

const isBefore = (a: string, b: string): boolean => (a.length === b.length ? a < b : a.length < b.length);

export async function* findDuplicates(ranges: Ranges, drops: boolean, onFound: (count: number) => void): Ranges {
  // Without a name, SQLite creates a file that disappears with the process.
  const database = new DatabaseSync('');
  try {
    database.exec('PRAGMA journal_mode = OFF; PRAGMA cache_size = -8000; CREATE TABLE seen (key TEXT PRIMARY KEY) WITHOUT ROWID');
    database.exec('CREATE TABLE sorted (keys TEXT); BEGIN');
    const insert = database.prepare(`INSERT OR IGNORE INTO seen SELECT value FROM json_each(?) ${drops ? 'RETURNING key' : ''}`);
    let [isSorted, last] = [true, ''];
    for await (const range of ranges) {
      const keys = range.map(keyOf);
      // An export that is sorted by ID has no duplicates. So keys are only put aside, which is faster, until one is out of order.
      if (isSorted && keys.every((key, index) => isBefore(index > 0 ? keys[index - 1] : last, key))) {
        database.prepare('INSERT INTO sorted VALUES (?)').run(JSON.stringify(keys));
        last = keys.at(-1) ?? last;
        yield range;
        continue;
      }
      if (isSorted) database.exec('INSERT INTO seen SELECT value FROM sorted, json_each(keys); DELETE FROM sorted');
      isSorted = false;
      const added = drops ? new Set(insert.all(JSON.stringify(keys)).map(({ key }) => key)) : undefined;
      onFound(range.length - (added?.size ?? Number(insert.run(JSON.stringify(keys)).changes)));
      yield added ? range.filter((_, index) => added.delete(keys[index])) : range;
    }
  } finally {
    database.close();
  }
}
