// Recognizes a time in which the critical path is simply the code that one thread ran, so that a search need not visit each block.

import { callbackCodes } from '../../model/codes.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { heldFrom } from '../account/readiness.ts';
import { blocksOf, busyTime } from '../blocks/blocks.ts';
import { minPartOfRun } from './mayExplainRun.ts';

/** Whether a thread ran for so much of a time that no wait and no other thread can explain that time. O(blocks). */
export function isOnlyComputing(trace: Trace, thread: ThreadIndex, { fromNs, toNs }: TimeRange): boolean {
  const minNs = (toNs - fromNs) * minPartOfRun;
  const busyTimes = trace.threads.map((_, each) => busyTime(trace, each, fromNs, toNs));
  const isBusy = toNs - fromNs - busyTimes[thread] < minNs;
  const areOthersIdle = busyTimes.every((ns, each) => each === thread || ns < minNs);
  return isBusy && areOthersIdle && !hasLongWait(trace, thread, minNs);
}

/** Whether a timer or an operation took so long by itself. The busy code may then be a loop in the background. */
function hasLongWait(trace: Trace, thread: ThreadIndex, minNs: Nanoseconds): boolean {
  const { slices, tasks } = trace;
  return blocksOf(trace)[thread].some((block) => {
    const task = slices.task[block];
    if (!callbackCodes.has(tasks.kind[task])) return false;
    const previous = slices.previous[block];
    const sinceNs = previous < 0 ? tasks.createdNs.at(task) : slices.endNs.at(previous);
    return slices.startNs.at(block) - sinceNs >= minNs && heldFrom(trace, block, sinceNs) - sinceNs >= minNs;
  });
}
