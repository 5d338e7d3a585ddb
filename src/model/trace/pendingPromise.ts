// The promises that had not settled at the end of a run, and that a task or a callback waited for, directly or through other promises.

import type { Nanoseconds } from '../units.ts';
import type { Column, PendingPromiseIndex, SourceIndex, TaskIndex, ThreadIndex } from './indexes.ts';
import type { Times } from './times.ts';

export interface PendingPromiseTable {
  readonly count: number;
  readonly thread: Column<PendingPromiseIndex, ThreadIndex>;
  readonly creator: Column<PendingPromiseIndex, TaskIndex>;
  /** Where it was created; 0 outside of user code. */
  readonly source: Column<PendingPromiseIndex, SourceIndex>;
  /** Time of the last record before its creation. */
  readonly createdNs: Times<PendingPromiseIndex>;
  /** The call of an async function that returned it; otherwise −1. */
  readonly owner: Column<PendingPromiseIndex, TaskIndex>;
  /** The end of its part of {@link needs}, which starts at the end of the previous row's part. */
  readonly needsEnd: Column<PendingPromiseIndex>;
  /** The pending promises that a promise is derived from, was resolved with, or combines. */
  readonly needs: Column<number, PendingPromiseIndex>;
  /** 1 if one of them is enough, as for `Promise.race`. */
  readonly needsAny: Column<PendingPromiseIndex>;
  /** 1 if `Promise.race` or a similar function has settled without it. */
  readonly hasLostRace: Column<PendingPromiseIndex>;
  /** Pairs of a task and the promise that it awaits. */
  readonly awaits: { readonly task: Uint32Array; readonly promise: Uint32Array };
  /** The promises of the calls of `then`, `catch` and `finally` in user code whose callback has not run. Limited in number. */
  readonly reactions: ArrayLike<PendingPromiseIndex> & Iterable<PendingPromiseIndex>;
  /** By thread, then by the id that observations use; −1 for other promises. Absent for threads without rows. */
  readonly rowsById: ReadonlyMap<ThreadIndex, Int32Array>;
}

/** The origin of a pending promise. */
export interface PendingPromise {
  readonly thread: ThreadIndex;
  readonly creator: TaskIndex;
  readonly source: SourceIndex;
  readonly createdNs: Nanoseconds;
}

/** Null for −1. */
export function pendingPromiseAt(table: PendingPromiseTable, row: PendingPromiseIndex): PendingPromise | null {
  if (row < 0) return null;
  return { thread: table.thread[row]!, creator: table.creator[row]!, source: table.source[row]!, createdNs: table.createdNs.at(row) };
}

/** −1 if the table does not contain the promise. */
export function findPendingPromise({ rowsById }: PendingPromiseTable, thread: ThreadIndex, id: number): PendingPromiseIndex {
  return rowsById.get(thread)?.[id] ?? -1;
}
