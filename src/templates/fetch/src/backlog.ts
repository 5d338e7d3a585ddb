// Keeps the URLs of paused origins in a temporary file, so that the input can be read past them.

import { DatabaseSync } from 'node:sqlite';
import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import type { Paused } from './fetcher.ts';
import type { Range } from './urls.ts';

export class Backlog {
  /** Without a name, SQLite creates a file that disappears with the process. A crash loses nothing, because these URLs are not done. */
  readonly #database = new DatabaseSync('');
  /** The rows of each origin, in the order of the input. */
  readonly #rows = new Map<string, number[]>();
  size = 0;

  constructor() {
    this.#database.exec('PRAGMA journal_mode = OFF; CREATE TABLE ranges (id INTEGER PRIMARY KEY, data BLOB)');
  }

  /** Returns the entries that are not set aside. */
  setAside(range: Range, paused: Paused): Range {
    if (Object.keys(paused).length === 0) return range;
    const groups = Map.groupBy(range, ({ url }) => {
      const origin = URL.parse(url)?.origin ?? '';
      return origin in paused ? origin : '';
    });
    for (const [origin, entries] of groups) {
      if (origin === '') continue;
      const row = this.#database.prepare('INSERT INTO ranges (data) VALUES (?)').run(zstdCompressSync(JSON.stringify(entries)));
      if (!this.#rows.has(origin)) this.#rows.set(origin, []);
      this.#rows.get(origin)!.push(Number(row.lastInsertRowid));
      this.size += entries.length;
    }
    return groups.get('') ?? [];
  }

  /** Returns entries of an origin that is no longer paused. */
  take(paused: Paused): Range | undefined {
    for (const [origin, ids] of this.#rows) {
      if (origin in paused) continue;
      const { data } = this.#database.prepare('DELETE FROM ranges WHERE id = ? RETURNING data').get(ids.shift()!)!;
      if (ids.length === 0) this.#rows.delete(origin);
      const range = JSON.parse(String(zstdDecompressSync(data as Uint8Array))) as Range;
      this.size -= range.length;
      return range;
    }
    return undefined;
  }

  close(): void {
    this.#database.close();
  }
}
