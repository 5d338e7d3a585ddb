// The times for which threads have records. Counts and shares refer to these, not to the whole run.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { sortTimes } from '../../model/columns/orderByTime.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { RunTotals } from '../../model/trace/runTotals.ts';
import type { Nanoseconds } from '../../model/units.ts';

type Run = Pick<RunTotals, 'header' | 'threads'>;

/** The time within the excerpt in which at least one of the threads existed and had no gap. O(gaps log gaps). */
export function recordedTime(run: Run, threads: readonly ThreadIndex[]): Nanoseconds {
  const count = threads.reduce((sum: number, thread) => sum + run.threads[thread].gaps.length + 1, 0);
  const [starts, ends] = [new Float64Array(count), new Float64Array(count)];
  let used = 0;
  for (const thread of threads)
    visitRangesBetweenGaps(run, thread, (fromNs, toNs) => {
      starts[used] = fromNs;
      ends[used++] = toNs;
    });
  // Sorted separately, the pairs cover the same times as the ranges.
  sortTimes(starts.subarray(0, used));
  sortTimes(ends.subarray(0, used));
  let ns = 0;
  let countedToNs = run.header.excerpt?.fromNs ?? 0;
  for (let at = 0; at < used; at++) {
    ns += Math.max(0, ends[at] - Math.max(starts[at], countedToNs));
    countedToNs = Math.max(countedToNs, ends[at]);
  }
  freeColumn(starts);
  freeColumn(ends);
  return ns;
}

function visitRangesBetweenGaps(
  { header, threads }: Run,
  thread: ThreadIndex,
  visit: (fromNs: Nanoseconds, toNs: Nanoseconds) => void,
): void {
  const { startNs, endNs, gaps } = threads[thread];
  const lastNs = Number.isNaN(endNs) ? runOf({ header }, thread).durationNs : endNs;
  for (let at = 0; at <= gaps.length; at++) {
    const fromNs = at === 0 ? startNs : gaps[at - 1].toNs;
    const toNs = at === gaps.length ? lastNs : gaps[at].fromNs;
    if (fromNs < toNs) visit(fromNs, toNs);
  }
}
