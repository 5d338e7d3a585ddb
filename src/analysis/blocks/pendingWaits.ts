// The promises and timers that open waits are for.

import { outcomeCode, timerCodes } from '../../model/codes.ts';
import type { PendingPromiseIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { type PendingPromise, pendingPromiseAt } from '../../model/trace/pendingPromise.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** By task: 1 more than the row of the promise that it awaits. */
const awaitedRows = oncePerTrace(({ tasks, pendingPromises: { awaits } }) => {
  const rows = new Uint32Array(awaits.task.length === 0 ? 0 : tasks.count);
  for (let at = 0; at < awaits.task.length; at++) rows[awaits.task[at]] = awaits.promise[at] + 1;
  return rows;
});

/** Null unless the wait is open. */
export function awaitedPromise(trace: Trace, wait: WaitIndex): PendingPromise | null {
  if (!Number.isNaN(trace.waits.endNs.at(wait))) return null;
  const row: PendingPromiseIndex = (awaitedRows(trace)[trace.waits.task[wait]] ?? 0) - 1;
  return pendingPromiseAt(trace.pendingPromises, row);
}

/** Finds the timers that had not fired when the run ended. By task: the last one that it has started. O(tasks). */
export const pendingTimersOf: (trace: Trace) => ReadonlyMap<TaskIndex, TaskIndex> = oncePerTrace(({ tasks }) => {
  const timers = new Map<TaskIndex, TaskIndex>();
  for (let task = 0; task < tasks.count; task++) {
    if (tasks.outcome[task] === outcomeCode.pending && timerCodes.has(tasks.kind[task])) timers.set(tasks.parent[task], task);
  }
  return timers;
});

/** The pending timer that was started together with a promise, as in `new Promise((resolve) => setTimeout(resolve))`; otherwise −1. */
export function timerOfPromise(trace: Trace, { creator, createdNs }: PendingPromise): TaskIndex {
  const { tasks, events } = trace;
  const timer = pendingTimersOf(trace).get(creator) ?? -1;
  if (timer < 0 || tasks.createEvent[timer] < 0 || tasks.createdNs.at(timer) <= createdNs) return -1;
  const before = adjacentEvent(trace, tasks.createEvent[timer], -1);
  return before >= 0 && events.timeNs.at(before) <= createdNs ? timer : -1;
}
