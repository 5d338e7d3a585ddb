// The times in which threads existed.

import { sortTimes } from '../../model/columns/orderByTime.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { threadLife } from '../../model/trace/threadLife.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Interval } from './threadGeometry.ts';

export function lifeOf(trace: Trace, thread: ThreadIndex): Interval {
  const { fromNs, toNs } = threadLife(trace, thread);
  return { from: fromNs, to: toNs };
}

/** The union of the intervals, in order. Closes gaps of up to `toleranceNs`. */
export function mergeLives(lives: readonly Interval[], toleranceNs: number): readonly Interval[] {
  const merged: { from: number; to: number }[] = [];
  for (const { from, to } of lives.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last !== undefined && from <= last.to + toleranceNs) last.to = Math.max(last.to, to);
    else merged.push({ from, to });
  }
  return merged;
}

export function maxAlive(lives: readonly Interval[]): number {
  return maxOverlap(
    Float64Array.from(lives, ({ from }) => from),
    Float64Array.from(lives, ({ to }) => to),
  );
}

/** The largest number of intervals that overlap; at least 1. Sorts both arrays. */
export function maxOverlap(starts: Float64Array, ends: Float64Array): number {
  sortTimes(starts);
  sortTimes(ends);
  let peak = 1;
  for (let started = 0, ended = 0; started < starts.length; started++) {
    while (ends[ended] <= starts[started]) ended++;
    peak = Math.max(peak, started + 1 - ended);
  }
  return peak;
}
