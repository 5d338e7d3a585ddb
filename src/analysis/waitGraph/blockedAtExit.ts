// Decides whether requests for a mutex were blocked when their thread exited, however briefly they had waited.
//
//     a requests B, b requests A     a timer calls process.exit()     the microtasks have run, so a free mutex would have been granted
//     a requests B, b requests A     b calls process.exit()           unknown: the grant may be the next microtask
//     a request starts a timer       another timer calls exit()       unknown: that may be its timeout, or its next attempt

import { callbackCodes } from '../../model/codes.ts';
import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { lastSliceBy, openWaitOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { findAncestor } from '../ancestors.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { LockUse } from './lock.ts';

interface Callbacks {
  /** By thread: when the event loop last began a callback. */
  readonly lastTurnNs: readonly Nanoseconds[];
  /** By task: when it last started a timer or I/O that is still pending, itself or through other tasks. */
  readonly lastPendingNs: ReadonlyMap<TaskIndex, Nanoseconds>;
}

/** @param sinceNs - the time of the last grant or of the first request, whichever is later */
export function wereBlockedAtExit(trace: Trace, thread: ThreadIndex, requests: readonly LockUse[], sinceNs: Nanoseconds): boolean {
  if (trace.threads[thread].exitCode === null) return false;
  const { lastTurnNs, lastPendingNs } = callbacksOf(trace);
  const mayEndByItself = ({ requester, requestedNs }: LockUse): boolean => {
    // A request is recorded when its call returns, so the call can have begun anywhere in that slice.
    const slice = lastSliceBy(trace, requester, requestedNs);
    return slice < 0 || (lastPendingNs.get(requester) ?? -1) >= trace.slices.startNs.at(slice);
  };
  const hasHadTurn = ({ requestedNs }: LockUse): boolean => lastTurnNs[thread] > Math.max(sinceNs, requestedNs);
  return requests.some(hasHadTurn) && !requests.some(mayEndByItself);
}

/** O(tasks). */
const callbacksOf = oncePerTrace((trace): Callbacks => {
  const { tasks, slices, threads } = trace;
  const lastTurnNs = threads.map(() => 0);
  const lastPendingNs = new Map<TaskIndex, Nanoseconds>();
  // The latest first, so that a walk can stop at a task that an earlier walk has reached.
  for (let task = tasks.count - 1; task >= 0; task--) {
    if (!callbackCodes.has(tasks.kind[task])) continue;
    const thread = tasks.thread[task];
    const slice = tasks.lastSlice[task];
    if (slice >= 0 && slices.depth[slice] === 0) lastTurnNs[thread] = Math.max(lastTurnNs[thread], slices.startNs.at(slice));
    if (openWaitOf(trace, task) < 0) continue;
    findAncestor(trace, tasks.parent[task], (creator) => {
      if (lastPendingNs.has(creator)) return true;
      lastPendingNs.set(creator, tasks.createdNs.at(task));
      return false;
    });
  }
  return { lastTurnNs, lastPendingNs };
});
