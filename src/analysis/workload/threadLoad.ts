// Says how busy a thread was in a time range, and with which code.

import { sumOf } from '../../model/sumOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { atomicsTime } from '../account/atomicsTime.ts';
import { timeByState } from '../account/threadStates.ts';
import { busyTime } from '../blocks/blocks.ts';
import { detailOf } from '../coverage.ts';
import { splitByWork } from '../time/threadWork.ts';
import { heldJobsOf } from './heldJobs.ts';
import { stretchesIn, stretchesOf } from './stretches.ts';
import { type TimePart, TimeParts } from './timeParts.ts';

export interface ThreadLoad {
  readonly thread: ThreadIndex;
  /** In callbacks, on a CPU or not. Loading modules and the tracer's own work don't count. */
  readonly busyNs: Nanoseconds;
  /** The part of the range that has records, and in which the thread was not stopped. */
  readonly knownNs: Nanoseconds;
  /** The function that ran longest; undefined unless it has taken half of the busy time. */
  readonly mainCode: TimePart | undefined;
}

/** O(slices in the range). */
export function loadOfThread(trace: Trace, thread: ThreadIndex, range: TimeRange): ThreadLoad {
  const working = splitByWork(trace, thread, range.fromNs, range.toNs).filter(({ kind }) => kind === 'rest');
  const busyNs = sumOf(working, ({ startNs, endNs }) => busyIn(trace, thread, startNs, endNs));
  const { unknown, stopped } = timeByState(trace, thread, range.fromNs, range.toNs);

  const table = stretchesOf(trace);
  const code = new TimeParts(trace);
  for (const { startNs, endNs } of working) {
    const { first, end } = stretchesIn(trace, thread, startNs, endNs);
    for (let row = first; row < end; row++)
      code.addCode('ran', table.slice[row], Math.max(startNs, table.fromNs[row]), Math.min(endNs, table.toNs[row]));
  }
  const mainCode = code.list().find(({ ns }) => 2 * ns > busyNs);
  return { thread, busyNs, knownNs: range.toNs - range.fromNs - unknown - stopped, mainCode };
}

/** As {@link loadOfThread}, but a worker of a pool is also busy while it holds a job and awaits something. */
export function loadOfWorker(trace: Trace, worker: ThreadIndex, range: TimeRange): ThreadLoad {
  const load = loadOfThread(trace, worker, range);
  const awaitingNs = sumOf(heldJobsOf(trace).get(worker) ?? [], (job) => {
    const fromNs = Math.max(job.fromNs, range.fromNs);
    const toNs = Math.min(job.toNs, range.toNs);
    return fromNs < toNs ? Math.max(0, toNs - fromNs - busyIn(trace, worker, fromNs, toNs)) : 0;
  });
  const busyNs = load.busyNs + awaitingNs;
  const isMostlyCode = load.mainCode !== undefined && 2 * load.mainCode.ns > busyNs;
  return { ...load, busyNs, mainCode: isMostlyCode ? load.mainCode : undefined };
}

export function busyShare({ busyNs, knownNs }: ThreadLoad): number {
  return knownNs > 0 ? Math.min(1, busyNs / knownNs) : 0;
}

/** Records are exact. Where callbacks have none, the account of time knows more. */
function busyIn(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  const hasAllCallbacks = detailOf(trace, thread, fromNs, toNs) === 'full' && trace.threads[thread].unrecordedWork.length === 0;
  if (hasAllCallbacks) return busyTime(trace, thread, fromNs, toNs);
  const { running, cpuWait, blocked, offCpu } = timeByState(trace, thread, fromNs, toNs);
  return running + cpuWait + offCpu + Math.max(0, blocked - atomicsTime(trace, thread, fromNs, toNs));
}
