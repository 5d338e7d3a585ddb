// What turns URLs into results: the engine in this thread, or engines on other machines.

import type { Range } from './urls.ts';

/** The number of waiting URLs of each origin that has a long pause. */
export type Paused = Readonly<Record<string, number>>;

/** The URLs of paused origins don't count, up to a limit, so that they don't stop the others. */
export function hasEnough(unanswered: number, readAhead: number, paused: Paused): boolean {
  const waiting = Object.values(paused).reduce((total, count) => total + count, 0);
  return unanswered - Math.min(waiting, 9 * readAhead) >= readAhead;
}

export interface Fetcher {
  /** Whether enough URLs are waiting. */
  readonly isFull: boolean;
  readonly isClosed: boolean;
  /** Resolves when each URL has a result, or when the fetcher has been closed. */
  fetchRange(range: Range): Promise<void>;
  paused(): Paused;
  status(): FetcherStatus;
  /** Starts no more requests, and waits for those in flight. */
  close(): Promise<void>;
}

export interface FetcherStatus {
  /** Sent in this run, including retries and redirects. */
  readonly requests: number;
  /** The answers of this run with the outcome `rateLimited`, even if a retry has succeeded. */
  readonly rateLimited: number;
  /** The results of this run that were redirected, with another method than GET and HEAD. */
  readonly redirectedWrites: number;
  readonly inFlight: number;
  /** Why there may be no progress, such as "https://example.com is paused for 30 s". */
  readonly notice: string | undefined;
}
