// Visits the rows of a table that overlap a time range. Neighboring rows have similar times, so most chunks of rows can be skipped.

import { endOf, type Intervals } from '../../layout/tracks/track.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { Nanoseconds } from '../../model/units.ts';

const chunkRows = 256;
/** By table and chunk: from its earliest start to its latest end. */
const knownExtents = new WeakMap<Intervals, TimeRange[]>();

/** In the order of the table. O(rows) for the first range, then O(chunks + rows of the chunks that overlap). */
export function visitOverlapping(
  intervals: Intervals,
  count: number,
  range: TimeRange,
  visit: (row: number, overlapNs: Nanoseconds) => void,
): void {
  const extents = knownExtents.get(intervals) ?? [];
  knownExtents.set(intervals, extents);
  for (let chunk = 0; chunk * chunkRows < count; chunk++) {
    if (chunk < extents.length && (extents[chunk].toNs < range.fromNs || extents[chunk].fromNs > range.toNs)) continue;
    let fromNs = Infinity;
    let toNs = -Infinity;
    for (let row = chunk * chunkRows; row < Math.min(count, (chunk + 1) * chunkRows); row++) {
      const startNs = intervals.start.at(row);
      const endNs = endOf(intervals, row);
      fromNs = Math.min(fromNs, startNs);
      toNs = Math.max(toNs, endNs);
      const overlapNs = Math.min(endNs, range.toNs) - Math.max(startNs, range.fromNs);
      if (overlapNs >= 0) visit(row, overlapNs);
    }
    extents[chunk] = { fromNs, toNs };
  }
}
