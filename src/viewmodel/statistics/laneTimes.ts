// How long each function ran within a time range, and where it waited.

import { lifeOf } from '../../layout/threads/threadLives.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { endOf } from '../../layout/tracks/track.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex, SourceIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { visitOverlapping } from './visitOverlapping.ts';

/** The waits of one lane at one source location. */
export interface WaitSite {
  readonly lane: LaneIndex;
  readonly source: SourceIndex;
  count: number;
  ns: Nanoseconds;
  /** By its whole duration. */
  longest: WaitIndex;
  longestNs: Nanoseconds;
}

/** Slices and waits count with their part inside the range. */
export interface LaneTimes {
  /** By lane: self time. */
  readonly runningNs: Float64Array;
  readonly sites: readonly WaitSite[];
}

export const allTime: TimeRange = { fromNs: -Infinity, toNs: Infinity };

/** O(lanes + slices and waits near the range). */
export function laneTimes(index: TraceIndex, range: TimeRange): LaneTimes {
  return { runningNs: runningByLane(index, range), sites: waitSites(index, range) };
}

function runningByLane(index: TraceIndex, range: TimeRange): Float64Array {
  const { lanes, threads, tasks, slices } = index.trace;
  const runningNs = new Float64Array(lanes.length);
  const stacks = threads.map((): LaneIndex[] => []);
  // The slices around one that overlaps the range overlap it too, so the stacks are complete.
  visitOverlapping(index.slices, slices.count, range, (slice, ns) => {
    const task = slices.task[slice];
    const depth = slices.depth[slice];
    const stack = stacks[tasks.thread[task]];
    stack[depth] = tasks.lane[task];
    runningNs[stack[depth]] += ns;
    if (depth > 0) runningNs[stack[depth - 1]] -= ns;
  });
  return runningNs;
}

function waitSites(index: TraceIndex, range: TimeRange): readonly WaitSite[] {
  const { lanes, threads, tasks, waits } = index.trace;
  const threadEnds = threads.map((_, thread) => lifeOf(index.trace, thread).to);
  const sites = new Map<number, WaitSite>();
  visitOverlapping(index.waits, waits.count, range, (wait) => {
    // A wait that never ended doesn't outlast its thread.
    const endNs = Math.min(endOf(index.waits, wait), threadEnds[tasks.thread[waits.task[wait]]]);
    const startNs = waits.startNs.at(wait);
    const ns = Math.min(endNs, range.toNs) - Math.max(startNs, range.fromNs);
    if (ns < 0) return;
    const lane = tasks.lane[waits.task[wait]];
    const source = waits.source[wait];
    const key = source * lanes.length + lane;
    const site = sites.get(key) ?? { lane, source, count: 0, ns: 0, longest: wait, longestNs: 0 };
    if (site.count++ === 0) sites.set(key, site);
    site.ns += ns;
    if (endNs - startNs <= site.longestNs) return;
    site.longest = wait;
    site.longestNs = endNs - startNs;
  });
  return [...sites.values()];
}
