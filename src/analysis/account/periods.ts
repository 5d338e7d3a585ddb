// Divides the life of a thread into periods within which all that is known about it, apart from its slices, stays the same.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { samplingIntervalNs } from '../../model/trace/counters.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex, SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadLife } from '../../model/trace/threadLife.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { counterKinds } from '../../model/vocabulary.ts';
import { busyTimeUntil } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { spansByThread } from '../spansByThread.ts';
import { findSeries, integralOf } from '../time/counterTimes.ts';
import { splitByWork } from '../time/threadWork.ts';

/** The mean shares of an interval in which an OS thread ran, and waited for a CPU. */
export interface Sample extends TimeRange {
  readonly running: number;
  /** Undefined if the thread has sampled itself, because it can only read its CPU time. */
  readonly runnable: number | undefined;
  /** The most that the host of a virtual machine can have taken from the thread. Linux reports only the sum of all threads. */
  readonly maxStolenNs: Nanoseconds;
}

export interface Period extends TimeRange {
  /** Only if it is recorded for the whole period. */
  readonly state: 'unknown' | 'stopped' | 'tracer' | undefined;
  readonly sample: Sample | undefined;
  /** At level `watch`: the share of the time outside of slices in which calls without records ran. */
  readonly unrecorded: number;
  /** The time of all earlier slices. */
  readonly busyBeforeNs: Nanoseconds;
}

const [gapsOf, pausesOf, stopsOf] = [spansByThread('gap'), spansByThread('paused'), spansByThread('stopped')];

/** In order of time. O(periods × log periods). */
export function periodsOf(trace: Trace, thread: ThreadIndex): readonly Period[] {
  const life = threadLife(trace, thread);
  const { startNs, endNs } = trace.spans;
  const rangeOf = (span: SpanIndex): TimeRange => ({ fromNs: startNs.at(span), toNs: endNs.at(span) || life.toNs });
  const [gaps, pauses, stops] = [gapsOf, pausesOf, stopsOf].map((spansOf) => spansOf(trace)[thread].map(rangeOf));
  const tracer = splitByWork(trace, thread, life.fromNs, life.toNs)
    .filter(({ kind }) => kind === 'tracer')
    .map((work) => ({ fromNs: work.startNs, toNs: work.endNs }));
  const [samples, { unrecordedWork }] = [samplesOf(trace, thread), trace.threads[thread]];
  const limits = limitsOf([[life], gaps, pauses, stops, tracer, samples, unrecordedWork].flat(), life);
  return limits.slice(1).map((toNs, at): Period => {
    const fromNs = limits[at];
    const isStopped = (rangeAt(pauses, fromNs) ?? rangeAt(stops, fromNs)) !== undefined;
    const state = isStopped ? 'stopped' : rangeAt(gaps, fromNs) ? 'unknown' : rangeAt(tracer, fromNs) ? 'tracer' : undefined;
    const unrecorded = Math.min(1, rangeAt(unrecordedWork, fromNs)?.share ?? 0);
    return { fromNs, toNs, state, sample: rangeAt(samples, fromNs), unrecorded, busyBeforeNs: busyTimeUntil(trace, thread, fromNs) };
  });
}

function limitsOf(ranges: readonly TimeRange[], within: TimeRange): readonly Nanoseconds[] {
  const times = ranges.flatMap(({ fromNs, toNs }) => [fromNs, toNs]).filter((ns) => ns >= within.fromNs && ns <= within.toNs);
  return [...new Set(times)].sort((a, b) => a - b);
}

/** `ranges` are in order of time, and don't overlap. */
function rangeAt<Range extends TimeRange>(ranges: readonly Range[], atNs: Nanoseconds): Range | undefined {
  const range = ranges[countBefore(ranges.length, (at) => ranges[at].fromNs <= atNs) - 1];
  return range !== undefined && atNs < range.toNs ? range : undefined;
}

const seriesByThread = oncePerTrace(({ counters }) => Map.groupBy(counters.series, ({ thread }) => thread));

/** The series of steal time, by the lane of their machine. */
export const stealSeriesOf: (trace: Trace) => ReadonlyMap<LaneIndex, number> = oncePerTrace((trace) => {
  const { lanes, counters } = trace;
  const found = findSeries(trace, [...counters.series.keys()], 'runnable', (lane) => lanes[lanes[lane].parent]?.kind === 'machine');
  return new Map(found.map((series) => [lanes[counters.series[series].lane].parent, series]));
});

function stealSeriesOfThread(trace: Trace, thread: ThreadIndex): number | undefined {
  let { lane } = trace.threads[thread];
  while (trace.lanes[lane].parent >= 0) lane = trace.lanes[lane].parent;
  return stealSeriesOf(trace).get(lane);
}

function samplesOf(trace: Trace, thread: ThreadIndex): readonly Sample[] {
  const { fromNs, value } = trace.counters;
  const [running, runnable] = (['running', 'runnable'] as const).map((wanted) => {
    const series = seriesByThread(trace)
      .get(thread)
      ?.find(({ kind }) => counterKinds[kind] === wanted);
    if (series === undefined) return [];
    return Array.from({ length: series.endSample - series.firstSample }, (_, offset) => {
      const at = series.firstSample + offset;
      return { fromNs: fromNs.at(at), toNs: at + 1 < series.endSample ? fromNs.at(at + 1) : series.endNs, share: value[at] };
    });
  });
  const limits = limitsOf([...running, ...runnable], { fromNs: 0, toNs: Infinity });
  const steal = stealSeriesOfThread(trace, thread);
  return limits.slice(1).map((toNs, at) => {
    const ran = rangeAt(running, limits[at])?.share ?? 0;
    return {
      fromNs: limits[at],
      toNs,
      running: ran,
      runnable: runnable.length === 0 ? undefined : (rangeAt(runnable, limits[at])?.share ?? 0),
      // Only a thread that runs can lose its CPU. Linux adds the time when the CPU is back, which can be a sample later.
      maxStolenNs: steal === undefined || ran === 0 ? 0 : integralOf(trace, steal, limits[at], toNs + samplingIntervalNs),
    };
  });
}
