// Skips the timers that Node.js sets for itself, such as the one that clears the cached date of HTTP responses.

import type { SliceIndex } from '../../model/indexes.ts';
import type { Trace } from '../../model/trace.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { blockOf, endOfBlock, type Point } from './blocks.ts';

/** A timer that ends later than this after other code has kept its thread alive, or has done real work. */
const maxSkippedNs = 10e6;
const maxSkippedBlocks = 16;

/** The end of a block. If it is a timer without user code that was due right after other code, the end of that code. */
export function lastWorkUpTo(trace: Trace, last: SliceIndex): Point | null {
  if (last < 0) return null;
  const { endNs } = trace.slices;
  for (let block = last, skipped = 0; block >= 0 && skipped < maxSkippedBlocks; block = blockOf(trace, block, -1), skipped++) {
    if (endNs.at(last) - endNs.at(block) > maxSkippedNs) break;
    if (!isInternalTimer(trace, block)) return endOfBlock(trace, block);
  }
  return endOfBlock(trace, last);
}

function isInternalTimer({ tasks, slices }: Trace, block: SliceIndex): boolean {
  const task = slices.task[block];
  const kind = taskKinds[tasks.kind[task]];
  return (kind === 'timer' || kind === 'interval') && tasks.source[task] === 0 && !(slices.depth[block + 1] > 0);
}
