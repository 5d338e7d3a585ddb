// What a trace keeps of its promises, which are too many for a table of their own.

import type { SiteUse } from '../facts/sites.ts';
import type { Nanoseconds } from '../units.ts';
import type { EventIndex, SourceIndex, TaskIndex } from './indexes.ts';

/** Only of threads without gaps, at level `full`. */
export interface PromiseFacts {
  readonly ignored: readonly IgnoredPromise[];
  readonly backlogs: readonly Backlog[];
  readonly overtaken: readonly OvertakenWork[];
  /** Only of threads that have ended. */
  readonly unsettled: readonly UnsettledPromise[];
}

/** A `new Promise` in user code that has a reaction, and has stayed pending without a timer or a race to explain that. */
export interface UnsettledPromise {
  readonly source: SourceIndex;
  readonly creator: TaskIndex;
}

/** A promise was made to follow some work, as by `Promise.race` or by `then` in its executor, but something else has settled it first. */
export interface OvertakenWork {
  /** The call of an async function; −1 for other work. */
  readonly work: TaskIndex;
  /** The task that has created the promise. */
  readonly creator: TaskIndex;
  readonly subscribedNs: Nanoseconds;
  readonly settleEvent: EventIndex;
}

/** The result of a call that nothing has awaited, returned or given a handler, or that was returned from a `try` block. */
export interface IgnoredPromise {
  /** The call. */
  readonly source: SourceIndex;
  readonly caller: TaskIndex;
  /** −1 if the promise belongs to no task. */
  readonly task: TaskIndex;
  readonly returnedNs: Nanoseconds;
  /** NaN if it is pending. */
  readonly settledNs: Nanoseconds;
}

/** The promises from one site of a thread, if many were pending when the last one was created. */
export interface Backlog {
  /** A call that creates promises, or an async function. */
  readonly source: SourceIndex;
  /** A call that ignores the first of them; 0 if there is none. */
  readonly ignoredAt: SourceIndex;
  /** When the first and the last one were created. */
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds;
  /** How many were pending at the end of each of some equal parts of that time. */
  readonly pending: readonly number[];
  /** How long the first one that settled was pending; NaN if none did. */
  readonly firstLifetimeNs: Nanoseconds;
  /** Includes those that are still pending. */
  readonly longestLifetimeNs: Nanoseconds;
  /** The task that the last pending one belongs to, or else its creator. */
  readonly task: TaskIndex;
}

/** Whether the promise of such a site is ignored only by the `try` statement around it. */
export function isReturnedCall(use: SiteUse | undefined): boolean {
  return use === 'returned in try' || use === 'returned before cleanup' || use === 'returned before disposal';
}
