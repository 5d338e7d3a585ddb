// Keeps ranges in a temporary file until they are needed, so that they take no memory.

import { DatabaseSync } from 'node:sqlite';
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import type { Range, Ranges } from './urls.ts';

export class Spool {
  /** Without a name, SQLite creates a file that disappears with the process. A crash loses nothing, because these URLs are not done. */
  readonly #database = new DatabaseSync('');
  #lastId = 0;

  constructor() {
    this.#database.exec('PRAGMA journal_mode = OFF; CREATE TABLE ranges (id INTEGER PRIMARY KEY, data BLOB)');
  }

  /** Returns the id of the range. */
  put(range: Range): number {
    const data = zstdCompressSync(JSON.stringify(range), { params: { [constants.ZSTD_c_compressionLevel]: 1 } });
    this.#database.prepare('INSERT INTO ranges VALUES (?, ?)').run(++this.#lastId, data);
    return this.#lastId;
  }

  take(id: number): Range {
    return this.#read('DELETE FROM ranges WHERE id = ? RETURNING data', id);
  }

  /** None may have been taken. */
  async *all(): Ranges {
    for (let id = 1; id <= this.#lastId; id++) yield this.#read('SELECT data FROM ranges WHERE id = ?', id);
  }

  close(): void {
    this.#database.close();
  }

  #read(query: string, id: number): Range {
    return JSON.parse(String(zstdDecompressSync(this.#database.prepare(query).get(id)!.data as Uint8Array))) as Range;
  }
}
