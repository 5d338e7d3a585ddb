// The limits of a run, and their defaults.

import { type IncomingHttpHeaders, validateHeaderName, validateHeaderValue } from 'node:http';
import { readMachine, sizePools } from './sizing.ts';

export const limits = {
  connections: { initial: sizePools(readMachine()).connections, min: 1, text: 'connections of one process' },
  perOrigin: { initial: 64, min: 1, text: 'connections of one process to one origin' },
  rate: { initial: 0, min: 0, text: 'requests per second to one origin; 0 means until it answers 429' },
  deadlineMs: { initial: 30_000, min: 1, text: 'time for an attempt, from connecting to the last byte' },
  attempts: { initial: 4, min: 1, text: 'attempts for a URL, within a budget of one retry for five URLs' },
  backoffMs: { initial: 500, min: 0, text: 'longest wait before the first retry; doubles each time' },
  maxPauseMs: { initial: 3_600_000, min: 1, text: 'longest pause that an origin can request' },
  giveUpMs: { initial: 120_000, min: 0, text: 'time for which an origin may fail before its URLs are skipped' },
  maxRedirects: { initial: 5, min: 0, text: 'redirects for a URL' },
  maxPages: { initial: 100_000, min: 1, text: 'pages for a URL' },
  maxBytes: { initial: 10_000_000, min: 1, text: 'size of a body as it is sent' },
  maxDecodedBytes: { initial: 30_000_000, min: 1, text: 'size of a compressed body after decompression' },
  maxUnauthorized: { initial: 10, min: 0, text: 'answers with status 401 in a row that stop the run; 0 means never' },
  readAhead: { initial: 15_000, min: 1, text: 'URLs that wait in memory, not counting those of paused origins' },
  maxSetAside: { initial: 10_000_000, min: 0, text: 'URLs of paused origins that wait in a temporary file' },
};

export type Limit = keyof typeof limits;

type NextPage = string | URL | { url?: string; body?: unknown };

export interface Hooks {
  /** Called after a run of 401s. Returns headers for all further requests to the origin. */
  refresh?(origin: string): Record<string, string> | Promise<Record<string, string>>;
  /** Called for each successful response. Returns the URL of the next page, or its URL and body. */
  nextPage?(page: { url: string; number: number; headers: IncomingHttpHeaders; text: string }): NextPage | null | undefined;
}

export interface Settings extends Readonly<Record<Limit, number>> {
  /** Not sent after a redirect to another origin. */
  readonly headers: Readonly<Record<string, string>>;
  /** The origins that get those `headers` that can be credentials, or `*` for all. Needed if the input has several origins. */
  readonly headerOrigins: readonly string[];
  /** The names of the response headers to store. */
  readonly keepHeaders: readonly string[];
  /** Certificates in PEM format to trust, in addition to those of Node.js. */
  readonly ca?: string | undefined;
  /** An SQLite file that keeps responses with ETag or Last-Modified from run to run. */
  readonly cache?: string | undefined;
  /** Whether to follow `Link: <…>; rel="next"`. */
  readonly followNext?: boolean | undefined;
  /** Allows to repeat POST and PATCH, and sends a key in this header by which the server recognizes a repetition. */
  readonly idempotencyHeader?: string | undefined;
  /** Part of the idempotency keys. `fetchAll` takes it from the file of the results. */
  readonly runId?: string | undefined;
  readonly hooks?: Hooks | undefined;
}

export const isPaginated = ({ followNext, hooks }: Partial<Settings>): boolean => Boolean(followNext || hooks?.nextPage);

/** Returns them with names in lower case. Throws if one is invalid. */
export function checkHeaders(headers: Readonly<Record<string, string>>): Record<string, string> {
  if (typeof headers !== 'object' || headers === null) throw new Error('expected an object with headers');
  const checked = (headers instanceof Headers ? [...headers] : Object.entries(headers)).map(([name, value]) => {
    validateHeaderName(name);
    validateHeaderValue(name, value);
    if (/^(connection|content-length|expect|keep-alive|transfer-encoding|upgrade)$/i.test(name)) {
      throw new Error(`The header ${name} can't be set. Remove it.`);
    }
    return [name.toLowerCase(), String(value)];
  });
  return Object.fromEntries(checked);
}

/** Throws if a header is invalid, because it would make every URL fail. */
export function withDefaults(chosen: Partial<Settings>): Settings {
  if (chosen.idempotencyHeader !== undefined) checkHeaders({ [chosen.idempotencyHeader]: '' });
  const numbers = Object.fromEntries(
    Object.entries(limits).map(([name, { initial }]) => [name, chosen[name as Limit] ?? initial]),
  ) as Record<Limit, number>;
  const keepHeaders = (chosen.keepHeaders ?? []).map((name) => name.toLowerCase());
  const headerOrigins = (chosen.headerOrigins ?? []).map(checkOrigin);
  return { ...chosen, ...numbers, headers: checkHeaders(chosen.headers ?? {}), headerOrigins, keepHeaders };
}

function checkOrigin(text: string): string {
  if (text === '*') return text;
  const url = URL.parse(text);
  if (url?.protocol.startsWith('http') && url.href === `${url.origin}/`) return url.origin;
  throw new Error(`--header-origin: expected an origin such as https://api.example.com, found "${text}".`);
}
