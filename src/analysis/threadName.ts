// The display name of a thread.

import type { Trace } from '../model/trace.ts';

/** The thread's name after that of its process: `server.ts ▸ main thread`. */
export function threadName(trace: Pick<Trace, 'lanes' | 'threads'>, thread: number): string {
  const lane = trace.lanes[trace.threads[thread].lane];
  const process = trace.lanes[lane.parent];
  return process === undefined ? lane.name : `${process.name} ▸ ${lane.name}`;
}
