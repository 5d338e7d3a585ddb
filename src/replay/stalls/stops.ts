// The stops of processes: a thread records those that have held it up, and the launcher those that it has seen.

import { spanCode } from '../../model/codes.ts';
import type { StoredValue } from '../../model/facts/fields.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { createSpan, type ReplayedSpan } from '../thread/replayedSpan.ts';

export interface Stop extends TimeRange {
  readonly pid: number;
}

/** Reads the observation `processStopped`. */
export function readStop(timeNs: number, [pid, ns, agoNs]: readonly StoredValue[]): Stop {
  const toNs = timeNs - (Number(agoNs) || 0);
  return { pid: Number(pid), fromNs: toNs - (Number(ns) || 0), toNs };
}

/** One span for the stops that overlap or touch, within the life of a thread. */
export function spansOfStops(stops: readonly Stop[], life: TimeRange): readonly ReplayedSpan[] {
  const spans: ReplayedSpan[] = [];
  for (const stop of stops.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const [fromNs, toNs] = [Math.max(stop.fromNs, life.fromNs), Math.min(stop.toNs, life.toNs)];
    const last = spans.at(-1);
    if (last !== undefined && fromNs <= last.endNs) last.endNs = Math.max(last.endNs, toNs);
    else if (fromNs < toNs) spans.push(createSpan(spanCode.stopped, fromNs, toNs, 0, -1));
  }
  return spans;
}
