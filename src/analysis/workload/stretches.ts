// Divides the time in which a thread ran into stretches: the times in which one slice was on top of its stack.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { blocksOf, nextInBlock } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** The rows of each thread are consecutive, in order of time, and without overlaps. The first stretch of a slice can be empty. */
export interface Stretches {
  readonly count: number;
  readonly slice: Uint32Array;
  readonly fromNs: Float64Array;
  readonly toNs: Float64Array;
  /** By thread, and one more for the end. */
  readonly firstRow: readonly number[];
}

/** O(slices). */
export const stretchesOf: (trace: Trace) => Stretches = oncePerTrace((trace) => {
  // A nested slice also starts a further stretch of its caller.
  const capacity = blocksOf(trace).reduce((rest, blocks) => rest - blocks.length, 2 * trace.slices.count);
  const table = { count: 0, slice: new Uint32Array(capacity), fromNs: new Float64Array(capacity), toNs: new Float64Array(capacity) };
  const stack: SliceIndex[] = [];
  const firstRow = [0];
  for (const blocks of blocksOf(trace)) {
    for (let at = 0; at < blocks.length; at++) table.count = addBlock(trace, table, blocks[at], stack);
    firstRow.push(table.count);
  }
  return { ...table, firstRow };
});

/** Writes the stretches of a block after the rows of `table`, and returns their end. `stack` is only reused memory. */
function addBlock(trace: Trace, table: Omit<Stretches, 'firstRow'>, block: SliceIndex, stack: SliceIndex[]): number {
  const { startNs, endNs, depth } = trace.slices;
  let row = table.count;
  let nowNs = startNs.at(block);
  let next = nextInBlock(trace, block);
  stack[0] = block;
  for (let top = 0; top >= 0; row++) {
    const callsNext = next >= 0 && depth[next] > top;
    const untilNs = callsNext ? startNs.at(next) : endNs.at(stack[top]);
    table.slice[row] = stack[top];
    table.fromNs[row] = nowNs;
    if (untilNs > nowNs) nowNs = untilNs;
    table.toNs[row] = nowNs;

    if (callsNext) {
      stack[++top] = next;
      next = nextInBlock(trace, next);
    } else top--;
  }
  return row;
}

/** The rows [first, end) that overlap a time of a thread. O(log stretches). */
export function stretchesIn(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): { first: number; end: number } {
  const table = stretchesOf(trace);
  const offset = table.firstRow[thread];
  const count = table.firstRow[thread + 1] - offset;
  return {
    first: offset + countBefore(count, (at) => table.toNs[offset + at] <= fromNs),
    end: offset + countBefore(count, (at) => table.fromNs[offset + at] < toNs),
  };
}
