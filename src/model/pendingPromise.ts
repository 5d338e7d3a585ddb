// A promise that had not settled at the end of a run, and that a task waited for, directly or through other promises.

import type { SourceIndex, TaskIndex, ThreadIndex } from './indexes.ts';
import type { Nanoseconds } from './units.ts';

export interface PendingPromise {
  readonly thread: ThreadIndex;
  /** Identifies it within its thread, also in observations. */
  readonly id: number;
  readonly creator: TaskIndex;
  /** Where it was created; 0 outside of user code. */
  readonly source: SourceIndex;
  /** Time of the last record before its creation. */
  readonly createdNs: Nanoseconds;
  /** The call of an async function that returned it; otherwise −1. */
  readonly owner: TaskIndex;
  /** Ids of the pending promises that it is derived from, was resolved with, or combines. */
  readonly needs: readonly number[];
  /** Whether one of them is enough, as for `Promise.race`. */
  readonly needsAny: boolean;
  /** Whether `Promise.race` or a similar function has settled without it. */
  readonly hasLostRace: boolean;
  readonly awaitedBy: readonly TaskIndex[];
}
