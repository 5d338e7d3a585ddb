// A track: the intervals of a row, indexed by a tree of summaries. The cost of drawing a window depends on its width in pixels and not
// on the number of intervals.
//
//   level 2      [0                 63] …      longest of 64
//   level 1      [0    7][8   15] …            longest of 8, start, end, sum of weights before
//   items        0 1 2 3 …                     ordered by start and by end

import { lastAtOrBefore } from '../../model/columns/binarySearch.ts';
import type { Nanoseconds } from '../../model/units.ts';

/** Times by index; NaN if unknown. */
interface TimeColumn {
  at(row: number): Nanoseconds;
}

/** Columns of intervals that tracks refer to by index. */
export interface Intervals {
  readonly start: TimeColumn;
  /** NaN for an open interval. */
  readonly end: TimeColumn;
  /**
   * Start of the part of an interval that counts as weight: the start of a slice, or the time at which a wait became ready.
   * NaN if the wait never became ready.
   */
  readonly weightFrom: TimeColumn;
  /** End of open intervals, and upper bound for all ends. */
  readonly openEnd: Nanoseconds;
}

export interface Track {
  readonly intervals: Intervals;
  /** Indexes into {@link intervals}, ordered by start and by end. */
  readonly items: Uint32Array;
  readonly blockStart: Float64Array;
  readonly blockEnd: Float64Array;
  /** Sum of the weights of all items before each block, followed by the total. */
  readonly weightBefore: Float64Array;
  /** Level 1 comes first. */
  readonly levels: readonly Level[];
}

/** The nodes of one level, each with its longest item. */
export interface Level {
  /** Position in {@link Track.items}. */
  readonly longest: Uint32Array;
  readonly durationNs: Float64Array;
}

export const fanBits = 3;
export const fan: number = 1 << fanBits;

export function endOf(intervals: Intervals, item: number): Nanoseconds {
  const end = intervals.end.at(item);
  // The end of an open interval is NaN, which compares false.
  if (end <= intervals.openEnd) return end;
  return intervals.openEnd;
}

export function weightOf(intervals: Intervals, item: number, end: Nanoseconds = endOf(intervals, item)): Nanoseconds {
  const weight = end - intervals.weightFrom.at(item);
  if (weight > 0) return weight;
  return 0;
}

export function durationOf(intervals: Intervals, item: number): Nanoseconds {
  return endOf(intervals, item) - intervals.start.at(item);
}

/**
 * Weight of the part of a track before `at`; an item that spans `at` counts partly.
 * Requires items that don't overlap and whose weight is their duration. O(log items).
 */
export function weightUntil(track: Track, at: Nanoseconds): Nanoseconds {
  const block = lastAtOrBefore(track.blockStart, at);
  if (block < 0) return 0;
  let weight = track.weightBefore[block];
  for (let i = block * fan; i < Math.min(block * fan + fan, track.items.length); i++) {
    const start = track.intervals.start.at(track.items[i]);
    if (start >= at) break;
    weight += Math.min(endOf(track.intervals, track.items[i]), at) - start;
  }
  return weight;
}
