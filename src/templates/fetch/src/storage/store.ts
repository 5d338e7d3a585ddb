// The SQLite file. Results and their done bits change in one transaction, so no crash can lose a result or store it twice.

import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { type Counts, isFailure, type Result } from '../outcomes.ts';
import type { Page } from '../urls.ts';
import { decodeBatch, decodeTable, encodeBatch, type Summary } from './batch.ts';
import { openDatabase, transaction } from './database.ts';
import { DoneBits, type Pages } from './doneBits.ts';

const tables = {
  result_batches: 'id INTEGER PRIMARY KEY, failures INTEGER, data BLOB',
  done_bits: 'page INTEGER PRIMARY KEY, bits BLOB',
  outcome_counts: 'outcome TEXT PRIMARY KEY, count INTEGER',
  /** For each line whose last stored page is not its last. */
  next_pages: 'line INTEGER PRIMARY KEY, page TEXT',
  run_facts: 'name TEXT PRIMARY KEY, value TEXT',
};
const compression = { params: { [constants.ZSTD_c_compressionLevel]: 1, [constants.ZSTD_c_checksumFlag]: 1 } };

const toPage = (bits: unknown) => new Uint16Array((bits as Uint8Array).slice().buffer);

/** What a run needs to know about the earlier ones. */
export interface Saved {
  readonly runId: string;
  readonly counts: Counts;
  /** Whether the first successes were stored without a look for their next pages. */
  readonly lacksPages: boolean;
  readonly pages: Pages;
  /** The done bits of the lines to fetch again. */
  readonly failedPages: Pages;
  /** By line. */
  readonly nextPages: Map<number, Page>;
  /** Defined if a run that sent POST or PATCH has crashed: the header of its idempotency keys, or an empty string. */
  readonly unconfirmed: string | undefined;
}

export class Store {
  readonly #database: DatabaseSync;
  #isRetrying = false;

  constructor(path: string) {
    this.#database = openDatabase(path, tables);
  }

  /** Idempotent: ignores the results of lines and pages that are done. */
  commit(batch: Buffer): void {
    const results = decodeTable(batch);
    this.#change((done) => {
      if (this.#isRetrying) this.#removeReplaced(results, done);
      const isAdded = results.map((result) => this.#advance(result, done));
      const added = results.filter((_, index) => isAdded[index]);
      this.#insert(added, added.length === results.length ? batch : encodeBatch(decodeBatch(batch).filter((_, index) => isAdded[index])));
      this.#count(added, 1);
    });
  }

  /** With `retryFailed`, each failure stays until a new result replaces it, so a wrong input or a stop loses none. */
  beginRun(retryFailed: boolean, isPaginated = false): Saved {
    const database = this.#database;
    database.prepare("INSERT OR IGNORE INTO run_facts VALUES ('runId', ?)").run(randomUUID());
    const counts = this.counts();
    if (!counts.ok && !counts.unchanged) database.prepare("REPLACE INTO run_facts VALUES ('paginated', ?)").run(String(isPaginated));
    const all = (table: string) => database.prepare(`SELECT * FROM ${table}`).all();
    const { runId, unconfirmed, paginated } = Object.fromEntries(all('run_facts').map(({ name, value }) => [name, value]));
    const nextPages = new Map(all('next_pages').map(({ line, page }) => [line as number, JSON.parse(page as string) as Page]));
    const pages = new Map(all('done_bits').map(({ page, bits }) => [page as number, toPage(bits)]));
    const failed = new DoneBits(() => undefined);
    if (retryFailed) this.#listFailures((result) => (result.page ? nextPages.set(result.line, result.page) : failed.add(result)));
    return { runId, unconfirmed, counts, lacksPages: paginated === 'false', pages, failedPages: failed.pages, nextPages };
  }

  setUnconfirmed(value: string | undefined): void {
    if (value === undefined) this.#database.exec("DELETE FROM run_facts WHERE name = 'unconfirmed'");
    else this.#database.prepare("REPLACE INTO run_facts VALUES ('unconfirmed', ?)").run(value);
  }

  counts(): Counts {
    const rows = this.#database.prepare('SELECT outcome, count FROM outcome_counts WHERE count > 0').all();
    return Object.fromEntries(rows.map(({ outcome, count }) => [outcome, count]));
  }

  close(): void {
    this.#database.close();
  }

  /** Reads a snapshot of all results, one batch at a time. A run can write meanwhile. */
  static *readBatches(path: string): Generator<Result[]> {
    if (!existsSync(path)) throw new Error(`${path} does not exist. Expected the file that a run has written.`);
    const store = new Store(path);
    try {
      store.#database.exec('BEGIN');
      for (const { id } of store.#database.prepare('SELECT id FROM result_batches').all()) yield store.#read(id as number);
    } finally {
      store.close();
    }
  }

  /** Returns false if the result is not the one that its line is waiting for. */
  #advance(result: Summary, done: DoneBits): boolean {
    const { line, page, next } = result;
    const isAwaited = page
      ? this.#database.prepare("DELETE FROM next_pages WHERE line = ? AND page ->> 'number' = ?").run(line, page.number).changes > 0
      : done.add(result);
    if (isAwaited && next) this.#setNextPage(line, next);
    return isAwaited;
  }

  #setNextPage(line: number, page: Page): void {
    this.#database.prepare('REPLACE INTO next_pages VALUES (?, ?)').run(line, JSON.stringify(page));
  }

  #listFailures(onFailure: (result: Result) => void): void {
    this.#isRetrying = true;
    this.#database.exec('CREATE TEMP TABLE retried (line INTEGER PRIMARY KEY, batch INTEGER)');
    const insert = this.#database.prepare('REPLACE INTO retried SELECT value, ? FROM json_each(?)');
    for (const { id } of this.#database.prepare('SELECT id FROM result_batches WHERE failures > 0').all()) {
      const failures = this.#read(id as number).filter(({ outcome }) => isFailure(outcome));
      insert.run(id, JSON.stringify(failures.map(({ line }) => line)));
      failures.forEach(onFailure);
    }
  }

  #removeReplaced(results: readonly Summary[], done: DoneBits): void {
    const remove = this.#database.prepare('DELETE FROM retried WHERE line IN (SELECT value FROM json_each(?)) RETURNING line, batch');
    const rows = remove.all(JSON.stringify(results.map(({ line }) => line)));
    const lines = new Set(rows.map(({ line }) => line));
    for (const id of new Set(rows.map(({ batch }) => batch as number))) {
      const isReplaced = ({ line, outcome }: Result) => isFailure(outcome) && lines.has(line);
      const { replaced = [], kept = [] } = Object.groupBy(this.#read(id), (result) => (isReplaced(result) ? 'replaced' : 'kept'));
      this.#database.prepare('DELETE FROM result_batches WHERE id = ?').run(id);
      this.#insert(kept, encodeBatch(kept), id);
      this.#count(replaced, -1);
      for (const result of replaced) result.page ? this.#setNextPage(result.line, result.page) : done.delete(result);
    }
  }

  #change(change: (done: DoneBits) => void): void {
    const done = new DoneBits((page) => {
      const row = this.#database.prepare('SELECT bits FROM done_bits WHERE page = ?').get(page);
      return row && toPage(row.bits);
    });
    transaction(this.#database, () => {
      change(done);
      for (const [page, bits] of done.pages) this.#database.prepare('REPLACE INTO done_bits VALUES (?, ?)').run(page, bits);
    });
  }

  #read(id: number): Result[] {
    const row = this.#database.prepare('SELECT data FROM result_batches WHERE id = ?').get(id);
    return row ? decodeBatch(zstdDecompressSync(row.data as Uint8Array)) : [];
  }

  /** Responses of one origin resemble each other, so a batch compresses much better than single rows. */
  #insert(results: readonly Pick<Result, 'outcome'>[], batch: Buffer, id: number | null = null): void {
    if (results.length === 0) return;
    const failures = results.filter(({ outcome }) => isFailure(outcome)).length;
    this.#database.prepare('INSERT INTO result_batches VALUES (?, ?, ?)').run(id, failures, zstdCompressSync(batch, compression));
  }

  #count(results: readonly Pick<Result, 'outcome'>[], sign: 1 | -1): void {
    const add = this.#database.prepare('INSERT INTO outcome_counts VALUES (?, ?) ON CONFLICT DO UPDATE SET count = count + excluded.count');
    const counts: Counts = {};
    for (const { outcome } of results) counts[outcome] = (counts[outcome] ?? 0) + sign;
    for (const [outcome, count] of Object.entries(counts)) add.run(outcome, count);
  }
}
