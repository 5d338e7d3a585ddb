// Limits counters that are computed from callbacks to the times in which callbacks were recorded.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import type { KnownThread } from '../processes/processes.ts';
import type { AssignedSeries } from './processCounters.ts';

/** Readers take time for each series, and a trace is untrusted. */
const maxRanges = 200;

/** The last times in which none of the threads was at level `watch`, in order. O(changes of levels × their logarithm). */
export function fullDetailOf(threads: readonly KnownThread[]): readonly TimeRange[] {
  const watched = threads
    .flatMap(({ replay }) => replay.levels.spansUntil(Infinity).filter(({ kind }) => spanKinds[kind] === 'watch'))
    .sort((a, b) => a.startNs - b.startNs);
  const ranges: TimeRange[] = [];
  let fromNs = 0;
  for (const { startNs, endNs } of watched) {
    if (startNs > fromNs) ranges.push({ fromNs, toNs: startNs });
    fromNs = Math.max(fromNs, endNs);
  }
  return [...ranges, { fromNs, toNs: Infinity }].slice(-maxRanges);
}

/** One series for each range in which `series` has values. */
export function splitSeries(series: AssignedSeries, ranges: readonly TimeRange[]): readonly AssignedSeries[] {
  const { fromNs, value } = series;
  return ranges.flatMap((range) => {
    const endNs = Math.min(series.endNs, range.toNs);
    if (range.fromNs === 0 && endNs === series.endNs) return [series];
    if (range.fromNs >= endNs) return [];
    const first = Math.max(0, countBefore(fromNs.length, (at) => fromNs[at] <= range.fromNs) - 1);
    const end = countBefore(fromNs.length, (at) => fromNs[at] < endNs);
    const times = fromNs.slice(first, end).map((time) => Math.max(time, range.fromNs));
    return [{ ...series, fromNs: times, value: value.slice(first, end), endNs }];
  });
}
