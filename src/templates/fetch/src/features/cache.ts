// Keeps responses that have an ETag or Last-Modified, so that the next run downloads only what has changed.

import { hash } from 'node:crypto';
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { type Answer, type Headers, header } from '../engine/answer.ts';
import { openDatabase, transaction } from '../storage/database.ts';

export interface Cached {
  readonly contentType: string | null;
  readonly body: Buffer;
  /** A 304 need not repeat them. */
  readonly headers: Headers;
}

/** Hashes of a URL and its headers, so that the file has no credential. */
export interface CacheKeys {
  readonly own: string;
  /** Without the credentials, so that a response stays valid when a token is renewed. */
  readonly shared: string;
  readonly hasCredentials: boolean;
}

type Row = { etag: string | null; contentType: string | null; body: Buffer; headers: string | null };

const credentialName = /auth|token|api-?key|-key$|cookie|secret|session|signature/i;

/** Both keys have all other headers, whichever of them `Vary` names. */
export function cacheKeys(url: string, headers: object): CacheKeys {
  const others = Object.entries(headers).filter(([name]) => !credentialName.test(name));
  const keyOf = (...parts: unknown[]) => hash('sha256', JSON.stringify(parts), 'base64');
  const hasCredentials = others.length < Object.keys(headers).length;
  return { own: keyOf('own', url, headers), shared: keyOf(url, Object.fromEntries(others)), hasCredentials };
}

const variedNames = ({ vary = '' }: Headers): string[] => String(vary).match(/[^\s,]+/g) ?? [];

/** Whether a 304 for other credentials would prove the same body. A date does not, because the data of two accounts can share it. */
function isShareable(headers: Headers): boolean {
  const isPrivate = /private/i.test(String(headers['cache-control']));
  const variesByAccount = variedNames(headers).some((name) => name === '*' || credentialName.test(name));
  return Boolean(headers.etag) && !isPrivate && !variesByAccount;
}

function isStorable(headers: Headers): boolean {
  const hasValidator = Boolean(headers.etag || headers['last-modified']);
  return hasValidator && !/no-store/i.test(String(headers['cache-control'])) && !variedNames(headers).includes('*');
}

/** Returns the header that asks whether the response has changed. */
export function conditionFor({ headers }: Cached): Record<string, string> {
  const etag = header(headers, 'etag');
  return etag ? { 'if-none-match': etag } : { 'if-modified-since': header(headers, 'last-modified')! };
}

export class Cache {
  readonly #database: DatabaseSync;
  readonly #select: StatementSync;
  readonly #insert: StatementSync;
  readonly #delete: StatementSync;
  readonly #needsHeaders: boolean;
  #hasFailed = false;

  constructor(path: string, needsHeaders: boolean) {
    this.#needsHeaders = needsHeaders;
    this.#database = openDatabase(path, { responses: 'key TEXT PRIMARY KEY, etag TEXT, contentType TEXT, body BLOB' });
    this.#database.exec('PRAGMA synchronous = NORMAL');
    transaction(this.#database, () => {
      const hasHeaders = this.#database.prepare("SELECT 1 FROM pragma_table_info('responses') WHERE name = 'headers'").get();
      if (!hasHeaders) this.#database.exec('ALTER TABLE responses ADD COLUMN headers TEXT');
    });
    this.#select = this.#database.prepare('SELECT etag, contentType, body, headers FROM responses WHERE key = ?');
    this.#insert = this.#database.prepare('REPLACE INTO responses VALUES (?, ?, ?, ?, ?)');
    this.#delete = this.#database.prepare('DELETE FROM responses WHERE key = ?');
  }

  get({ own, shared, hasCredentials }: CacheKeys): Cached | undefined {
    return this.#unlessFailed(() => {
      const ownRow = this.#select.get(own) as Row | undefined;
      const row = ownRow ?? (this.#select.get(shared) as Row | undefined);
      if (row === undefined) return undefined;
      // A row without its headers does not say whether it varies by account.
      if (row.headers === null && (hasCredentials || this.#needsHeaders)) return undefined;
      const headers: Headers = { etag: row.etag, ...JSON.parse(row.headers ?? '{}') };
      if (ownRow === undefined && !isShareable(headers)) return undefined;
      return { contentType: row.contentType, body: zstdDecompressSync(row.body), headers };
    });
  }

  /** Saves a new response, or completes a 304 with the saved one. */
  update({ own, shared }: CacheKeys, cached: Cached | undefined, answer: Answer): Answer {
    const { outcome, status, headers, contentType, body } = answer;
    if (cached && status === 304)
      return { ...answer, ...cached, outcome: 'unchanged', error: null, headers: { ...cached.headers, ...headers } };
    if (outcome !== 'ok' || status !== 200 || !isStorable(headers)) return answer;
    const key = isShareable(headers) ? shared : own;
    const saved = JSON.stringify({ ...headers, 'set-cookie': undefined });
    this.#unlessFailed(() => {
      if (cached && key === shared) this.#delete.run(own);
      this.#insert.run(key, header(headers, 'etag') ?? null, contentType, zstdCompressSync(body), saved);
    });
    return answer;
  }

  close(): void {
    this.#database.close();
  }

  /** Results don't depend on the cache, so a full or damaged one does not end the run. */
  #unlessFailed<Value>(access: () => Value): Value | undefined {
    try {
      return this.#hasFailed ? undefined : access();
    } catch (error) {
      this.#hasFailed = true;
      process.emitWarning(`The run continues without the cache: ${(error as Error).message}`);
      return undefined;
    }
  }
}
