// Periodic work, such as a heartbeat, runs whatever the rest of the program does. That it ran just before something proves nothing.

import type { SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { type Point, pointOfTask } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { hasStoppedItself, isInIdleRound, previousTickOf } from './loopEnds.ts';
import type { WaitChain } from './pathSteps.ts';

const maxSearchedWaits = 16;

/** Whether a block is, or was started by, a timer or a loop that repeats until other code stops it. O(tasks) once per trace. */
export function isPeriodic(trace: Trace, block: SliceIndex): boolean {
  return periodicTasks(trace)[trace.slices.task[block]] === 1 || isInIdleRound(trace, block);
}

/** An `await` that a periodic timer ends has needed only the next tick. Returns the start of the last such `await` after `sinceNs`. */
export function startOfWaitForTick(trace: Trace, block: SliceIndex, chain: WaitChain | null, sinceNs: Nanoseconds): Point | null {
  const { slices, waits } = trace;
  if (chain === null || !isTick(trace, slices.task[block]) || !isPeriodic(trace, block)) return null;
  let last: Point | null = null;
  for (let link: WaitChain | null = chain, count = 0; link !== null && count < maxSearchedWaits; link = link.outer, count++) {
    const atNs = waits.startNs.at(link.wait);
    if (atNs > (last?.atNs ?? sinceNs) && atNs < slices.startNs.at(block)) last = pointOfTask(trace, waits.task[link.wait], atNs);
  }
  return last;
}

/** Whether it is an interval, or a timer that has started itself again. */
export function isTick(trace: Trace, task: TaskIndex): boolean {
  const kind = taskKinds[trace.tasks.kind[task]];
  return kind === 'interval' || (kind === 'timer' && previousTickOf(trace, task) >= 0);
}

/** By task: 1 if it is, or was started by, a timer that other code has cleared, or that still repeated at the end. */
export const periodicTasks: (trace: Trace) => Uint8Array = oncePerTrace((trace) => {
  const { count, kind, parent, lastSlice } = trace.tasks;
  const periodic = new Uint8Array(count);
  for (let task = count - 1; task >= 0; task--) {
    if (taskKinds[kind[task]] === 'interval' && !hasStoppedItself(trace, task)) periodic[task] = 1;
    const previous = periodic[task] || lastSlice[task] < 0 ? previousTickOf(trace, task) : -1;
    if (previous >= 0) periodic[previous] = 1;
  }
  for (let task = 0; task < count; task++) if (periodic[parent[task]]) periodic[task] = 1;
  return periodic;
});
