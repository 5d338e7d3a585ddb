// The display name of a thread.

import type { ThreadIndex } from '../model/indexes.ts';
import type { RunTotals } from '../model/runTotals.ts';

/** The thread's name after that of its process: `server.ts ▸ main thread`. */
export function threadName(trace: Pick<RunTotals, 'lanes' | 'threads'>, thread: ThreadIndex): string {
  const lane = trace.lanes[trace.threads[thread].lane];
  const process = trace.lanes[lane.parent];
  return process === undefined ? lane.name : `${process.name} ▸ ${lane.name}`;
}
