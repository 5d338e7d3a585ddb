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
  return unionWithin(stops, life).map(({ fromNs, toNs }) => createSpan(spanCode.stopped, fromNs, toNs, 0, -1));
}

/** Joins the ranges that overlap or touch, and cuts them to `limits`. The result is in order of time. */
export function unionWithin(ranges: readonly TimeRange[], limits: TimeRange): readonly TimeRange[] {
  const union: { readonly fromNs: number; toNs: number }[] = [];
  for (const range of ranges.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const [fromNs, toNs] = [Math.max(range.fromNs, limits.fromNs), Math.min(range.toNs, limits.toNs)];
    const last = union.at(-1);
    if (last !== undefined && fromNs <= last.toNs) last.toNs = Math.max(last.toNs, toNs);
    else if (fromNs < toNs) union.push({ fromNs, toNs });
  }
  return union;
}
