// What is known about the last moment of a trace: the program has ended there, or is still running.

import type { ThreadIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';

/** False for an earlier part of a run: what is open at its end says nothing about a hang. */
export function reachesEnd({ ended, isRunning }: Trace['header']): boolean {
  return ended !== null || isRunning === true;
}

export function isStillRunning({ header, threads }: Trace, thread: ThreadIndex): boolean {
  return header.isRunning === true && Number.isNaN(threads[thread].endNs);
}

/** The end of a thread, or the present if it still runs. NaN in an earlier part of a run. */
export function seenUntil(trace: Trace, thread: ThreadIndex): Nanoseconds {
  return isStillRunning(trace, thread) ? trace.header.durationNs : trace.threads[thread].endNs;
}
