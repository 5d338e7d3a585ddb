// A lock and its uses. Semaphores, pools and limiters count as locks.

import type { Observation } from '../../model/facts/observations.ts';
import type { SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';

export interface Lock {
  /** For a lock between threads, that of its first request. */
  readonly thread: ThreadIndex;
  /** Only for a lock between threads, whose rules are known: whether all of its requests exclude each other and wait without a limit. */
  readonly isMutex?: boolean;
  /** In the order of their requests. */
  uses: LockUse[];
}

/** A time is infinite if that step has not happened. */
export interface LockUse {
  /**
   * `callback`: a callback releases it. `job`: the lock calls a function. `internal`: a library acquires and releases it.
   * `cell`: the thread takes a cell of shared memory.
   */
  kind: 'direct' | 'callback' | 'job' | 'internal' | 'cell';
  readonly lock: Lock;
  readonly source: SourceIndex;
  readonly requester: TaskIndex;
  /** −1 until it is granted, and for a job that is only a promise. */
  holder: TaskIndex;
  /** For a job: the promise of the call, and the one that the job returned; otherwise 0. */
  readonly promise: number;
  result: number;
  /** Whether the request can end without the lock, as with a signal. */
  readonly mayGiveUp?: boolean;
  readonly requestedNs: Nanoseconds;
  grantedNs: Nanoseconds;
  releasedNs: Nanoseconds;
}

export const never: Nanoseconds = Number.POSITIVE_INFINITY;

export type LockObservation = Extract<Observation, { readonly lock: number }>;
