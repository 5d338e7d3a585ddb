// Self time: the time that a slice runs, without the slices nested in it.

import type { Trace } from '../model/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { orderByTime } from './orderByTime.ts';

/**
 * Self time by slice. In each thread, self times add up to the length of the slices at depth 0. O(slices).
 * @param byThread - the slices of each thread by start time, outer slices before nested ones
 */
export function selfTimes(trace: Trace, byThread: readonly Uint32Array[] = slicesByThread(trace)): Float64Array {
  const { startNs, endNs, depth } = trace.slices;
  const own = new Float64Array(trace.slices.count);
  for (const order of byThread) {
    const enclosing: number[] = [];
    for (const slice of order) {
      const length = endNs.at(slice) - startNs.at(slice);
      own[slice] = length;
      const nesting = depth[slice];
      if (nesting > 0 && enclosing[nesting - 1] !== undefined) own[enclosing[nesting - 1]] -= length;
      enclosing[nesting] = slice;
    }
  }
  return own;
}

/** The slices of each thread by start time, outer slices before nested ones. Sorts like {@link orderByTime}. */
export function slicesByThread(trace: Trace): readonly Uint32Array[] {
  const { slices, tasks } = trace;
  const counts = new Uint32Array(trace.threads.length);
  for (let slice = 0; slice < slices.count; slice++) counts[tasks.thread[slices.task[slice]]]++;
  const orders = Array.from(counts, (count) => new Uint32Array(count));
  counts.fill(0);
  for (let slice = 0; slice < slices.count; slice++) {
    const thread = tasks.thread[slices.task[slice]];
    orders[thread][counts[thread]++] = slice;
  }
  return orders.map((order) => orderTies(trace, orderByTime(slices.startNs, order)));
}

/** Orders slices that start at the same time: outer slices first, then empty slices before those that continue. */
function orderTies({ slices }: Trace, order: Uint32Array): Uint32Array {
  const { startNs, endNs, depth } = slices;
  let first = 0;
  for (let at = 1; at <= order.length; at++) {
    if (at < order.length && startNs.at(order[at]) === startNs.at(order[first])) continue;
    if (at - first > 1) order.subarray(first, at).sort((a, b) => depth[a] - depth[b] || endNs.at(a) - endNs.at(b) || a - b);
    first = at;
  }
  return order;
}

/** Self time by task. O(slices). */
export function selfTimeByTask(trace: Trace, own: Float64Array): Float64Array {
  const byTask = new Float64Array(trace.tasks.count);
  for (let slice = 0; slice < trace.slices.count; slice++) byTask[trace.slices.task[slice]] += own[slice];
  return byTask;
}

/** Length of a wait; an open wait lasts until the end of the trace. */
export function waitLength(trace: Trace, wait: number): Nanoseconds {
  const end = trace.waits.endNs.at(wait);
  return (Number.isNaN(end) ? trace.header.durationNs : end) - trace.waits.startNs.at(wait);
}

/** How long a task was ready before it ran; 0 if unknown. */
export function readyLength(trace: Trace, wait: number): Nanoseconds {
  const ready = trace.waits.readyNs.at(wait);
  if (Number.isNaN(ready)) return 0;
  const end = trace.waits.endNs.at(wait);
  return (Number.isNaN(end) ? trace.header.durationNs : end) - ready;
}
