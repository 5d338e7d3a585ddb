// The stops of processes: a thread records those that have held it up, and the launcher those that it has seen.

import { spanCode } from '../../model/codes.ts';
import type { StoredValue } from '../../model/facts/fields.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { unionWithin } from '../../model/trace/unionWithin.ts';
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
