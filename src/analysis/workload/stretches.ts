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
  const { count, startNs, endNs, depth } = trace.slices;
  // A nested slice also starts a further stretch of its caller.
  const capacity = blocksOf(trace).reduce((rest, blocks) => rest - blocks.length, 2 * count);
  const table = { count: 0, slice: new Uint32Array(capacity), fromNs: new Float64Array(capacity), toNs: new Float64Array(capacity) };
  const stack: SliceIndex[] = [];
  let nowNs = 0;
  const runUntil = (slice: SliceIndex, toNs: Nanoseconds): void => {
    table.slice[table.count] = slice;
    table.fromNs[table.count] = nowNs;
    if (toNs > nowNs) nowNs = toNs;
    table.toNs[table.count++] = nowNs;
  };
  const returnTo = (length: number): void => {
    while (stack.length > length) runUntil(stack.at(-1)!, endNs.at(stack.pop()!));
  };

  const firstRow = [0];
  for (const blocks of blocksOf(trace)) {
    for (let at = 0; at < blocks.length; at++) {
      nowNs = startNs.at(blocks[at]);
      stack.push(blocks[at]);
      for (let slice = nextInBlock(trace, blocks[at]); slice >= 0; slice = nextInBlock(trace, slice)) {
        returnTo(depth[slice]);
        runUntil(stack.at(-1)!, startNs.at(slice));
        stack.push(slice);
      }
      returnTo(0);
    }
    firstRow.push(table.count);
  }
  return { ...table, firstRow };
});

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
