// Computes distributions of durations: a histogram and exact percentiles.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Selection } from '../../protocol/selection.ts';
import type { Bucket, Distribution } from '../../protocol/statistics.ts';

const maxBuckets = 14;
/** The limits of buckets from 100 ns on, finest first. The steps within a decade are about equal on a logarithmic scale. */
const scales = [[10, 12, 15, 20, 25, 30, 40, 50, 60, 80], [10, 15, 20, 30, 50, 70], [10, 20, 50], [10, 30], [10]].map((steps) => [
  0,
  ...Array.from({ length: 18 }, (_, decade) => steps.map((step) => step * 10 ** (decade + 1))).flat(),
]);

/** @param durations - none is negative or NaN. O(n) on average */
export function distributionOf(durations: Float64Array, select: (position: number) => Selection): Distribution {
  const reordered = durations.slice();
  const [minNs, medianNs, p99Ns, maxNs] = percentiles(reordered, [0, 0.5, 0.99, 1]);
  freeColumn(reordered);
  const buckets = durations.length === 0 ? [] : fillBuckets(limitsFor(minNs, maxNs), durations, select);
  return { count: durations.length, buckets, medianNs, p99Ns, maxNs };
}

function limitsFor(minNs: Nanoseconds, maxNs: Nanoseconds): readonly Nanoseconds[] {
  const candidates = scales.map((limits) => limits.filter((_, at) => !(limits[at + 1] <= minNs || limits[at - 1] > maxNs)));
  return candidates.find(({ length }) => length - 1 <= maxBuckets) ?? candidates.at(-1)!;
}

function fillBuckets(limits: readonly Nanoseconds[], durations: Float64Array, select: (position: number) => Selection): Bucket[] {
  const counts = new Uint32Array(limits.length - 1);
  const longest = new Uint32Array(counts.length);
  for (let at = 0; at < durations.length; at++) {
    let bucket = 0;
    while (bucket < counts.length - 1 && durations[at] >= limits[bucket + 1]) bucket++;
    if (counts[bucket]++ === 0 || durations[at] > durations[longest[bucket]]) longest[bucket] = at;
  }
  return Array.from(counts, (count, at) => ({
    fromNs: limits[at],
    toNs: limits[at + 1],
    count,
    longest: count === 0 ? null : select(longest[at]),
  }));
}

/** Percentiles by the nearest-rank method. `parts` must be ascending. NaN if there are no values. Reorders `values`. */
export function percentiles(values: Float64Array, parts: readonly number[]): Nanoseconds[] {
  let low = 0;
  return parts.map((part) => {
    if (values.length === 0) return Number.NaN;
    const rank = Math.max(0, Math.ceil(part * values.length) - 1);
    const value = selectRank(values, rank, low);
    low = rank;
    return value;
  });
}

/**
 * Quickselect (Hoare, "Algorithm 65: Find", 1961).
 * Returns the value that would be at index `rank` if `values` were sorted. Values must not be NaN.
 * Reorders the values from `low` on, so that none before `rank` is greater and none after it is smaller.
 * No value before `low` may be greater than a later one. Expected O(values) for any input.
 */
function selectRank(values: Float64Array, rank: number, low = 0): number {
  let first = low;
  let last = values.length - 1;
  while (first < last) {
    // For any fixed choice, some order takes quadratic time. For the median of three, rising durations with a short last one do.
    const pivot = values[first + Math.floor(Math.random() * (last - first + 1))];
    let left = first;
    let right = last;
    while (left <= right) {
      while (values[left] < pivot) left++;
      while (values[right] > pivot) right--;
      if (left > right) break;
      const value = values[left];
      values[left++] = values[right];
      values[right--] = value;
    }
    if (rank <= right) last = right;
    else if (rank >= left) first = left;
    else return values[rank];
  }
  return values[rank];
}
