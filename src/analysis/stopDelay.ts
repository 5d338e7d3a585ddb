// How much later a run has ended because its processes took heap snapshots when they were stopped.

import { maxStopDelayMs } from '../model/contract/holders.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import { runLengthOf, runOf } from '../model/trace/runs.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { observationsOf } from './observations.ts';
import { oncePerTrace } from './oncePerTrace.ts';

/** By thread that was stopped in this way: how much of the run's time its snapshot took. */
const delaysOf = oncePerTrace((trace): ReadonlyMap<ThreadIndex, Nanoseconds> => {
  const delays = new Map<ThreadIndex, Nanoseconds>();
  for (const row of observationsOf(trace, 'stopSignalled', 'heapSnapshot')) {
    const thread = trace.tasks.thread[row.task];
    // Replay leaves the snapshot out of the run, unless another process has recorded something after it.
    const restNs = runOf(trace, thread).durationNs - row.timeNs;
    // A process that was killed during its snapshot has no record of it, so the longest possible time is presumed.
    if (row.kind === 'stopSignalled') delays.set(thread, Math.min(maxStopDelayMs * 1e6, restNs));
    else if (delays.has(thread)) delays.set(thread, Math.min(row.ns, restNs));
  }
  return delays;
});

/** The longest of these snapshots; 0 if there was none. They run at the same time. */
export function stopDelayOf(trace: Trace): Nanoseconds {
  return [...delaysOf(trace).values()].reduce((longest, ns) => Math.max(longest, ns), 0);
}

/** The length of a thread's run without these snapshots. */
export function ownRunLengthOf(trace: Trace, thread: ThreadIndex): Nanoseconds {
  return Math.max(0, runLengthOf(trace, thread) - stopDelayOf(trace));
}

/** From this time on, a thread has lived only for the snapshot of its stop. Infinity if it took none. */
export function stopSnapshotFrom(trace: Trace, thread: ThreadIndex): Nanoseconds {
  return delaysOf(trace).has(thread) ? trace.threads[thread].endNs : Infinity;
}
