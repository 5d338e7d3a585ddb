// Joins the stops that a thread has recorded with those that the launcher has sampled.

import { spanCode } from '../../model/codes.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { createSpan, type ReplayedSpan } from '../thread/replayedSpan.ts';

/** Returns the spans with one for each stop within the life of the thread. O(spans). */
export function withStops(spans: readonly ReplayedSpan[], sampled: readonly TimeRange[], life: TimeRange): readonly ReplayedSpan[] {
  const seen = sampled.map(({ fromNs, toNs }) =>
    createSpan(spanCode.stopped, Math.max(fromNs, life.fromNs), Math.min(toNs, life.toNs), 0, -1),
  );
  const stops = [...spans.filter(({ kind }) => kind === spanCode.stopped), ...seen.filter(({ startNs, endNs }) => startNs < endNs)];
  if (stops.length === 0) return spans;
  const joined: ReplayedSpan[] = [];
  for (const stop of stops.sort((a, b) => a.startNs - b.startNs)) {
    const last = joined.at(-1);
    if (last !== undefined && stop.startNs <= last.endNs) last.endNs = Math.max(last.endNs, stop.endNs);
    else joined.push({ ...stop, task: -1 });
  }
  return [...spans.filter(({ kind }) => kind !== spanCode.stopped), ...joined];
}
