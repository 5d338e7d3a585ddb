// Finds the processes that were still running when the run was stopped from outside, and the handles that they had.

import { eventCode, functionCodes, taskCode } from '../../model/codes.ts';
import { isStop } from '../../model/contract/launch.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { runsOf } from '../../model/trace/runs.ts';
import type { Thread, Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { stopDelayOf } from '../stopDelay.ts';
import { endlessStallOf } from '../traceEnd.ts';
import { stopsHandledBy } from './handledStop.ts';
import { handlesOpenDuring, hasServerOfPackage, type OpenHandle } from './openHandles.ts';
import { testEndsOf } from './testEnds.ts';

export interface Stop {
  readonly thread: ThreadIndex;
  /** Why the process should have ended by itself; null if it may be meant to run on. A server that is stopped is no `Stop`. */
  readonly overdue: 'tests' | 'signal' | 'work' | null;
  /** At least one. */
  readonly handles: readonly OpenHandle[];
}

/** Younger handles belong to work in progress, and a process may need this long to end. */
const settleNs = 500e6;

/** O(events). */
export function findStops(trace: Trace): readonly Stop[] {
  const { threads } = trace;
  return runsOf(trace).flatMap(({ header, firstThread }, run, runs) => {
    const own = threads.slice(firstThread, runs[run + 1]?.firstThread);
    if (header.ended === null || own.length === 0) return [];
    const signalNs = handledSignals(trace, own[0]).at(-1);
    if (!isStop(header.ended) && signalNs === undefined) return [];
    const stoppedNs = signalNs ?? header.stoppedNs ?? header.durationNs - stopDelayOf(trace);
    return own.flatMap(({ threadId, endNs }, at) => {
      const wasRunning = threadId === 0 && endNs >= stoppedNs - settleNs && endlessStallOf(trace, firstThread + at) === undefined;
      return wasRunning ? (stopOf(trace, firstThread + at) ?? []) : [];
    });
  });
}

function stopOf(trace: Trace, thread: ThreadIndex): Stop | null {
  const { endNs, exitCode, isFinished } = trace.threads[thread];
  const signals = handledSignals(trace, trace.threads[thread]);
  const isAfterTests = (testEndsOf(trace).get(thread) ?? Infinity) <= (signals[0] ?? endNs) - settleNs;
  const isAfterSignal = signals[0] <= endNs - stopDelayOf(trace) - 2 * settleNs && !isFinished && exitCode !== 0;
  const overdue = isAfterTests ? 'tests' : isAfterSignal ? 'signal' : null;
  // A process that ends in an orderly way on a signal was meant to run until then.
  if (overdue === null && exitCode !== null) return null;
  const atNs = overdue === 'signal' ? endNs : (signals[0] ?? endNs);
  if (overdue === null && hasServerOfPackage(trace, thread, atNs)) return null;
  const handles = handlesOpenDuring(trace, thread, atNs - settleNs, atNs);
  const server = overdue === null ? handles.find(({ kind }) => kind === 'server') : undefined;
  if (server !== undefined) return hasFinishedBeside(trace, thread, server) ? { thread, overdue: 'work', handles } : null;
  return handles.length === 0 ? null : { thread, overdue, handles };
}

/** Whether a server was only a side job: nothing has reached the thread, and its top-level code has awaited other work, which is over. O(tasks). */
function hasFinishedBeside({ tasks, waits, events, threads }: Trace, thread: ThreadIndex, server: OpenHandle): boolean {
  let hasWorked = false;
  for (let task = 0; task < tasks.count; task++) {
    if (tasks.thread[task] !== thread || !functionCodes.has(tasks.kind[task]) || tasks.lastWait[task] < 0) continue;
    const [startNs, endNs] = [waits.startNs.at(tasks.lastWait[task]), waits.endNs.at(tasks.lastWait[task])];
    if (Number.isNaN(endNs) && startNs < threads[thread].endNs - settleNs) return false;
    hasWorked ||= tasks.kind[task] === taskCode.root && endNs > server.sinceNs;
  }
  const hasReceived = threads[thread].eventRanges.some(({ first, end }) => {
    for (let event = first; event < end; event++) if (events.kind[event] === eventCode.receive) return true;
    return false;
  });
  return hasWorked && !hasReceived;
}

function handledSignals(trace: Trace, thread: Thread): readonly Nanoseconds[] {
  return stopsHandledBy(trace, thread).map(({ atNs }) => atNs);
}
