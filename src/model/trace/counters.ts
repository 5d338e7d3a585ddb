// Counters: values measured repeatedly, such as the memory of a process, as step functions over time.

import type { Nanoseconds } from '../units.ts';
import type { CounterKind } from '../vocabulary.ts';
import { Times } from './times.ts';

/**
 * All samples of a trace, grouped by series. A value holds from the time of its sample until the next sample of the series, or until
 * {@link CounterSeries.endNs}. If the value is a rate, it is the mean over that interval.
 */
export interface CounterTable {
  /** Ordered by lane, then by drawing order. */
  readonly series: readonly CounterSeries[];
  readonly count: number;
  /** Never decreases within a series. */
  readonly fromNs: Times;
  /** In the unit of the series' kind; see `counterKinds`. */
  readonly value: Float64Array;
}

export interface CounterSeries {
  /** Index of a lane of kind `system`. */
  readonly lane: number;
  /** Code in counterKinds. */
  readonly kind: number;
  /** Index of the JavaScript thread that the series describes; −1 if it describes something else. */
  readonly thread: number;
  /** The samples of the series are [firstSample, endSample). */
  readonly firstSample: number;
  readonly endSample: number;
  readonly endNs: Nanoseconds;
}

/** Name of the lane for a process's libuv thread pool. It shows the requests; its child lanes show the threads. */
export const poolLaneName = 'libuv pool';

/** The usual interval of the launcher's sampler. Within it, it is unknown when a thread ran. */
export const samplingIntervalNs = 50e6;

/** The `osThread` of the series in which a thread records its own CPU time. With 0, such a series is the CPU time of its process. */
export const ownOsThread = 1;

export const noCounters: CounterTable = { series: [], count: 0, fromNs: Times.of(new Float64Array(0)), value: new Float64Array(0) };

/** Factors from the integers in records to values in their unit. */
export const counterScale = {
  /** For fractions and numbers of CPUs, which are recorded in ten-thousandths. */
  part: 1e-4,
  whole: 1,
} as const;

const rates: ReadonlySet<CounterKind> = new Set(['running', 'runnable', 'eventLoop']);

/** Whether a sample is the mean since the previous sample, instead of the value at its time. */
export function isRate(kind: CounterKind): boolean {
  return rates.has(kind);
}
