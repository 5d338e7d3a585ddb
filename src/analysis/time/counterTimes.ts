// Resamples counters at regular times so that several series can be added and compared.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type CounterKind, counterKinds } from '../../model/vocabulary.ts';

const stepNs = 10e6;
const maxSteps = 5_000;

export interface TimeGrid {
  readonly fromNs: Nanoseconds;
  readonly count: number;
  readonly stepNs: Nanoseconds;
}

/** Divides a run into steps of 10 ms, or into 5,000 longer steps if it is longer than 50 s. */
export function timeGridFor(durationNs: Nanoseconds, fromNs: Nanoseconds = 0): TimeGrid {
  const count = Math.max(1, Math.min(maxSteps, Math.ceil(durationNs / stepNs)));
  return { fromNs, count, stepNs: durationNs / count };
}

type Sampled = Pick<Trace, 'counters'>;

/** The value of a series in the middle of each step; 0 where the series has no data. O(samples + steps). */
function valuesAt({ counters }: Sampled, series: number, { fromNs, count, stepNs: width }: TimeGrid): Float64Array {
  const { firstSample, endSample, endNs } = counters.series[series];
  const values = new Float64Array(count);
  let sample = firstSample - 1;
  for (let step = 0; step < count; step++) {
    const at = fromNs + (step + 0.5) * width;
    while (sample + 1 < endSample && counters.fromNs.at(sample + 1) <= at) sample++;
    if (sample >= firstSample && at < endNs) values[step] = counters.value[sample];
  }
  return values;
}

/** The sum of several series at each step; zeros if `series` is empty. */
export function sumSeries(trace: Sampled, series: readonly number[], times: TimeGrid): Float64Array {
  const sum = new Float64Array(times.count);
  for (const index of series) {
    const values = valuesAt(trace, index, times);
    for (let step = 0; step < times.count; step++) sum[step] += values[step];
  }
  return sum;
}

/**
 * Integral of value × time over the series. For a series of fractions of time, the result is a time in nanoseconds. By default it ends with
 * the run: the samples go on while the tracer takes a heap snapshot after that.
 */
export function integralOf(
  { counters, header }: Pick<Trace, 'counters' | 'header'>,
  series: number,
  fromNs = 0,
  toNs: Nanoseconds = header.durationNs,
): number {
  const { firstSample, endSample, endNs } = counters.series[series];
  let sum = 0;
  const skipped = countBefore(endSample - firstSample - 1, (at) => counters.fromNs.at(firstSample + at + 1) <= fromNs);
  for (let sample = firstSample + skipped; sample < endSample && counters.fromNs.at(sample) < toNs; sample++) {
    const end = sample + 1 < endSample ? counters.fromNs.at(sample + 1) : endNs;
    sum += counters.value[sample] * Math.max(0, Math.min(end, toNs) - Math.max(counters.fromNs.at(sample), fromNs));
  }
  return sum;
}

/** Those of the series `among` with this kind for which `matches` returns true. `thread` is −1 for series that belong to no JavaScript thread. */
export function findSeries(
  { counters }: Sampled,
  among: readonly number[],
  kind: CounterKind,
  matches: (lane: LaneIndex, thread: ThreadIndex) => boolean = () => true,
): readonly number[] {
  return among.filter((index) => {
    const series = counters.series[index];
    return counterKinds[series.kind] === kind && matches(series.lane, series.thread);
  });
}
