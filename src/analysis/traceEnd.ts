// What is known about the last moment of a trace: the program has ended there, or is still running.

import type { EndlessStall } from '../model/contract/stackSamples.ts';
import type { TaskIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { isUpToEnd, runOf, runsOf } from '../model/trace/runs.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';

/** False if the trace has an earlier part of the thread's run: what is open at its end says nothing about a hang. */
export function reachesEnd(trace: Trace, thread: ThreadIndex): boolean {
  return isUpToEnd(runOf(trace, thread));
}

/** For leaving early. */
export function anyRunReachesEnd(trace: Trace): boolean {
  return runsOf(trace).some(({ header }) => isUpToEnd(header));
}

export function hasRunEnded(trace: Trace, task: TaskIndex): boolean {
  return runOf(trace, trace.tasks.thread[task]).ended !== null;
}

export function isStillRunning(trace: Trace, thread: ThreadIndex): boolean {
  return runOf(trace, thread).isRunning === true && Number.isNaN(trace.threads[thread].endNs);
}

/** The end of a thread, or the present if it still runs. NaN in an earlier part of a run. */
export function seenUntil(trace: Trace, thread: ThreadIndex): Nanoseconds {
  return isStillRunning(trace, thread) ? runOf(trace, thread).durationNs : trace.threads[thread].endNs;
}

/** The stall that blocked the main thread of a process when it was killed, or when the trace was saved. Undefined for a worker. */
export function endlessStallOf(trace: Trace, thread: ThreadIndex): EndlessStall | undefined {
  const { pid, threadId } = trace.threads[thread];
  return threadId === 0 ? runOf(trace, thread).endlessStalls?.findLast((stall) => stall.pid === pid) : undefined;
}
