// The waits of the user's functions for libraries: those that can be for a command of a service, or for a connection.

import { functionCodes, reasonCode, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { aggregateOfWait, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isDeepSource } from '../../model/userCode.ts';
import { namesPause } from '../../model/words.ts';
import { awaitedPromise, timerOfPromise } from '../blocks/pendingWaits.ts';
import { findWaitCauses } from '../blocks/waitCauses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** Shorter waits explain no problem. */
export const minLongNs: Nanoseconds = 40e6;

/** Infinite while it is open. */
export function endOfWait({ waits }: Trace, wait: WaitIndex): Nanoseconds {
  return Number.isNaN(waits.endNs.at(wait)) ? Number.POSITIVE_INFINITY : waits.endNs.at(wait);
}

const isFunction = ({ tasks }: Trace, task: TaskIndex): boolean => functionCodes.has(tasks.kind[task]);

/** False for a wait for other functions of the user, for an event, and for a pause. */
export function isLibraryWait(trace: Trace, wait: WaitIndex, isCall: typeof isFunction = isFunction): boolean {
  const { waits } = trace;
  if (wait < 0 || !isFunction(trace, waits.task[wait]) || isCall(trace, waits.awaited[wait])) return false;
  if (waits.reason[wait] !== reasonCode.await && waits.reason[wait] !== reasonCode['for await']) return false;
  const { event, role } = factsAt(trace, waits.source[wait]);
  return event === undefined && role !== 'pause';
}

/** Of all threads, by their start. Includes the open ones. O(waits). */
export const longLibraryWaits: (trace: Trace) => readonly WaitIndex[] = oncePerTrace((trace) => {
  const { waits } = trace;
  const found: WaitIndex[] = [];
  for (let wait = 0; wait < waits.count; wait++)
    if (endOfWait(trace, wait) - waits.startNs.at(wait) >= minLongNs && isLibraryWait(trace, wait) && !isSleep(trace, wait))
      found.push(wait);
  return found.sort((a, b) => waits.startNs.at(a) - waits.startNs.at(b));
});

/** Whether it is for several promises, of which one belongs to a function of the user. */
export function isForCalls(trace: Trace, wait: WaitIndex, isCall: typeof isFunction = isFunction): boolean {
  const { firstMember, memberTask } = trace.aggregates;
  const row = aggregateOfWait(trace, wait);
  for (let member = firstMember[row]; member < firstMember[row + 1]; member++) if (isCall(trace, memberTask[member])) return true;
  return false;
}

/**
 * By wait: of the long calls that its task has made right before it, the one that ended last within it. Level `watch` does not know
 * that a wait is for such a call if that uses another name, as in `await handler()`. O(tasks × log waits).
 */
export const lastCalleesOf: (trace: Trace) => ReadonlyMap<WaitIndex, TaskIndex> = oncePerTrace((trace) => {
  const { tasks, waits } = trace;
  const found = new Map<WaitIndex, TaskIndex>();
  for (let task = 0; task < tasks.count; task++) {
    const [startNs, endNs] = [tasks.createdNs.at(task), tasks.settledNs.at(task)];
    if (!functionCodes.has(tasks.kind[task]) || tasks.parent[task] < 0 || !(endNs - startNs >= minLongNs)) continue;
    const own = waitsOf(trace, tasks.parent[task]);
    const wait = own[countBefore(own.length, (at) => waits.startNs.at(own[at]) < startNs)];
    if (wait === undefined || endNs > endOfWait(trace, wait)) continue;
    if (tasks.settledNs.at(found.get(wait) ?? task) <= endNs) found.set(wait, task);
  }
  return found;
});

/** Whether a timer of the user has ended it, or will. A race with such a timer is no sleep. */
export function isSleep(trace: Trace, wait: WaitIndex): boolean {
  if (aggregateOfWait(trace, wait) >= 0) return false;
  const promise = awaitedPromise(trace, wait);
  const timer = promise === null ? endingTimer(trace, wait) : timerOfPromise(trace, promise);
  // The timers of `node:timers/promises` have no source, like the timeouts of a library.
  const callee = factsAt(trace, trace.waits.source[wait]).awaitedName ?? '';
  const isForeign = isDeepSource(trace, trace.tasks.source[timer]) && !isDeepSource(trace, trace.waits.source[wait]);
  return timer >= 0 && ((trace.tasks.source[timer] !== 0 && !isForeign) || callee === 'setTimeout' || namesPause(callee));
}

/** The timer that has ended a wait without any I/O or function of the user in between; otherwise −1. */
export function endingTimer(trace: Trace, wait: WaitIndex): TaskIndex {
  const { tasks, waits } = trace;
  for (const { task, timeNs, kind } of findWaitCauses(trace, wait)) {
    if (kind === 'event' && timeNs < waits.startNs.at(wait)) break;
    if (tasks.kind[task] === taskCode.timer) return task;
    if (tasks.kind[task] === taskCode.io || functionCodes.has(tasks.kind[task])) break;
  }
  return -1;
}
