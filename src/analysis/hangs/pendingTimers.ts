// Finds the timers that had not fired when the run ended.

import { outcomeCode } from '../../model/codes.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { PendingPromise } from '../../model/trace/pendingPromise.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { codeOf, taskKinds } from '../../model/vocabulary.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const timerCodes = new Set([codeOf(taskKinds, 'timer'), codeOf(taskKinds, 'interval')]);

/** By task: the last one that it has started. O(tasks). */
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
