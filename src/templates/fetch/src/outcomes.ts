// Every way in which a URL can end, and what the engine concludes from it.

import type { Identity, Page } from './urls.ts';

/** A transient failure is retried, and can mean that the origin is overloaded. */
export const outcomes = {
  ok: { isTransient: false, text: 'status 2xx, or 303 after a change' },
  unchanged: { isTransient: false, text: 'status 304; the body is from the cache' },
  clientError: { isTransient: false, text: 'status 4xx' },
  rateLimited: { isTransient: true, text: 'status 429, or 403 with Retry-After or an empty quota' },
  unavailable: { isTransient: true, text: 'status 408, 502, 503 or 504' },
  serverError: { isTransient: true, text: 'status 500 or another 5xx' },
  timeout: { isTransient: true, text: 'no complete response within the deadline' },
  connection: { isTransient: true, text: 'connection refused, reset or closed too early' },
  dns: { isTransient: true, text: 'host name not found' },
  tls: { isTransient: false, text: 'certificate not trusted, or no TLS' },
  tooLarge: { isTransient: false, text: 'body too large, before or after decompression' },
  badResponse: { isTransient: false, text: 'invalid HTTP, compression, redirect or next page' },
  tooManyRedirects: { isTransient: false, text: 'too many redirects' },
  badUrl: { isTransient: false, text: 'not a valid URL with https:// or http://' },
  originDown: { isTransient: false, text: 'not requested, because its origin kept failing' },
} as const;

export type Outcome = keyof typeof outcomes;
export type Counts = Partial<Record<Outcome, number>>;

export interface Result extends Identity {
  readonly outcome: Outcome;
  readonly status: number | null;
  readonly error: string | null;
  readonly redirectedTo: string | null;
  readonly attempts: number;
  /** Of the last attempt, with its redirects. */
  readonly durationMs: number;
  readonly contentType: string | null;
  /** Those of `keepHeaders`. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
  /** The page that follows. */
  readonly next?: Page | undefined;
  /** Decompressed. */
  readonly body: Buffer;
}

export const isFailure = (outcome: Outcome): boolean => outcome !== 'ok' && outcome !== 'unchanged';

export const hasFailures = (counts: Counts): boolean => ranked(counts).some(([outcome, count]) => count > 0 && isFailure(outcome));

export const sum = (counts: Counts): number => Object.values(counts).reduce((total, count) => total + count, 0);

/** Returns the outcomes that have occurred, the most frequent first. */
export function ranked(counts: Counts): [Outcome, number][] {
  return (Object.entries(counts) as [Outcome, number][]).sort(([a, countA], [b, countB]) => countB - countA || a.localeCompare(b));
}

export function outcomeOfStatus(status: number, namesLimit: boolean): Outcome {
  if (status < 300) return 'ok';
  if (status < 400) return 'badResponse';
  if (status === 429 || (status === 403 && namesLimit)) return 'rateLimited';
  if (status === 408 || (status >= 502 && status <= 504)) return 'unavailable';
  return status < 500 ? 'clientError' : 'serverError';
}

export function outcomeOfError({ code = '', name, syscall }: NodeJS.ErrnoException): Outcome {
  if (syscall === 'getaddrinfo') return 'dns';
  if (/TIMED?OUT/.test(code)) return 'timeout';
  if (/CERT|^ERR_(TLS|SSL)_|^UNABLE_TO_|^INVALID_(CA|PURPOSE)|^EPROTO$/.test(code)) return 'tls';
  return name === 'HTTPParserError' || code === 'UND_ERR_HEADERS_OVERFLOW' || code === 'ERR_ASSERTION' ? 'badResponse' : 'connection';
}

/** A redirect after a POST can lead to its result, but also to a login page, and the status is the same. */
export function isRedirectedWrite({ method = 'GET', redirectedTo }: Result): boolean {
  return redirectedTo !== null && method !== 'GET' && method !== 'HEAD';
}
