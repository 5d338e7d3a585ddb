// Decides whether the critical path of an excerpt is worth its search for a statement about the whole run.

import type { Trace } from '../../model/trace/trace.ts';
import { blocksOf } from '../blocks/blocks.ts';

/** Smaller parts of a run don't explain its duration. */
export const minPartOfRun: number = 1 / 10;

/** The sums of short steps in a small excerpt are too low for the run. One long block or pause of a thread is complete. O(blocks). */
export function mayExplainRun(trace: Trace): boolean {
  const { excerpt } = trace.header;
  if (excerpt === null || 2 * (excerpt.toNs - excerpt.fromNs) >= excerpt.runNs) return true;
  const minNs = excerpt.runNs * minPartOfRun;
  return blocksOf(trace).some((blocks, thread) => {
    let lastNs = Math.max(excerpt.fromNs, trace.threads[thread].startNs);
    for (let at = 0; at < blocks.length; at++) {
      const startNs = trace.slices.startNs.at(blocks[at]);
      if (startNs - lastNs >= minNs) return true;
      lastNs = Math.max(lastNs, startNs);
    }
    return (trace.threads[thread].endNs || excerpt.toNs) - lastNs >= minNs;
  });
}
