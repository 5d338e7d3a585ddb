// Names the code that another thread ran while a step waited for a repeating timer.

import { taskCode } from '../../model/codes.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { busyTime } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { threadName } from '../threadNames.ts';
import { busiestCode } from './busyCode.ts';
import type { PathStep } from './pathSteps.ts';
import { isTick } from './periodicWork.ts';

/**
 * A repeating timer may set the pace, or poll shared memory until another thread is done. Reads and writes have no records, so both look
 * the same. Returns the name of the code that another thread ran for most of such a wait; null for any other step. O(threads × log slices).
 */
export function codeBesideTick(trace: Trace, step: PathStep): string | null {
  const sharing = sharingThreads(trace).get(step.thread);
  if (sharing === undefined || !waitsForTick(trace, step)) return null;
  const { startNs, endNs } = step;
  const other = sharing.find((thread) => thread !== step.thread && 2 * busyTime(trace, thread, startNs, endNs) > endNs - startNs);
  return other === undefined ? null : busiestCode(trace, other, startNs, endNs)?.name || threadName(trace, other);
}

/** A loop that sleeps has a new timer in each round, but the same `await`. */
function waitsForTick(trace: Trace, { what, row, chain }: PathStep): boolean {
  if (what !== 'waited' || row?.kind !== 'wait') return false;
  const task = trace.waits.task[row.index];
  if (isTick(trace, task)) return true;
  return trace.tasks.kind[task] === taskCode.timer && chain !== null && waitsBySource(trace).get(trace.waits.source[chain.wait])! > 1;
}

const waitsBySource = oncePerTrace(({ waits }) => {
  const counts = new Map<number, number>();
  for (let wait = 0; wait < waits.count; wait++) counts.set(waits.source[wait], (counts.get(waits.source[wait]) ?? 0) + 1);
  return counts;
});

/** By thread: all threads of its process, if one of them has sent shared memory. */
const sharingThreads = oncePerTrace(({ threads, lanes }) => {
  const found = new Map<ThreadIndex, readonly ThreadIndex[]>();
  for (const same of Map.groupBy(threads.keys(), (thread) => lanes[threads[thread].lane].parent).values())
    if (same.some((thread) => threads[thread].hasSentSharedMemory)) for (const thread of same) found.set(thread, same);
  return found;
});
