// The times for which threads have records. Counts and shares refer to these, not to the whole run.

import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { RunTotals } from '../../model/trace/runTotals.ts';
import type { Nanoseconds } from '../../model/units.ts';

type Run = Pick<RunTotals, 'header' | 'threads'>;

/** The time within the excerpt in which at least one of the threads existed and had no gap. O(gaps log gaps). */
export function recordedTime(run: Run, threads: readonly ThreadIndex[]): Nanoseconds {
  const ranges = threads.flatMap((thread) => rangesBetweenGaps(run, thread)).sort((a, b) => a.fromNs - b.fromNs);
  let ns = 0;
  let countedToNs = run.header.excerpt?.fromNs ?? 0;
  for (const { fromNs, toNs } of ranges) {
    ns += Math.max(0, toNs - Math.max(fromNs, countedToNs));
    countedToNs = Math.max(countedToNs, toNs);
  }
  return ns;
}

function rangesBetweenGaps({ header, threads }: Run, thread: ThreadIndex): readonly TimeRange[] {
  const { startNs, endNs, gaps } = threads[thread];
  const lastNs = Number.isNaN(endNs) ? runOf({ header }, thread).durationNs : endNs;
  const starts = [startNs, ...gaps.map(({ toNs }) => toNs)];
  return starts.map((fromNs, at) => ({ fromNs, toNs: gaps.at(at)?.fromNs ?? lastNs })).filter(({ fromNs, toNs }) => fromNs < toNs);
}
