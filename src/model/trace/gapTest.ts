// Tests whether records may be missing from a range of time.

import { countBefore } from '../columns/binarySearch.ts';
import type { TimeRange } from './excerpt.ts';

/** The function says whether any of `gaps` overlaps with a range. O(log gaps). */
export function createGapTest(gaps: readonly TimeRange[]): (fromNs: number, toNs: number) => boolean {
  const sorted = gaps.toSorted((a, b) => a.fromNs - b.fromNs);
  let latestNs = 0;
  const reaches = sorted.map(({ toNs }) => {
    latestNs = Math.max(latestNs, toNs);
    return latestNs;
  });
  return (fromNs, toNs) => (reaches[countBefore(sorted.length, (at) => sorted[at]!.fromNs < toNs) - 1] ?? fromNs) > fromNs;
}
