// Finds worker threads that competed with each other for the CPUs.

import type { ThreadIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { findSeries, integralOf, sumSeries, timeGridFor } from '../../time/counterTimes.ts';

export interface BusyWorkers {
  readonly workers: readonly ThreadIndex[];
  /** How long there were too many. */
  readonly forNs: Nanoseconds;
}

const minWorkersPerCpu = 3;
/** More CPU time than starting a worker takes. Unlike the time waiting for a CPU, it does not depend on other programs. */
const minRunningNs = 250e6;
const minDurationNs = 500e6;

/** Null if there were not too many, or threads were not sampled. O(samples + workers × 5,000). */
export function findBusyWorkers(trace: Trace, cpus: number): BusyWorkers | null {
  const { threads, counters, header } = trace;
  const all = [...counters.series.keys()];
  const running = findSeries(trace, all, 'running', (_, thread) => thread >= 0 && threads[thread].threadId > 0).filter(
    (series) => integralOf(trace, series) >= minRunningNs,
  );
  const limit = Math.max(1, cpus) * minWorkersPerCpu;
  if (running.length < limit) return null;
  const workers = new Set(running.map((series) => counters.series[series].thread));
  const times = timeGridFor(header.durationNs);
  const wanted = sumSeries(trace, [...running, ...findSeries(trace, all, 'runnable', (_, thread) => workers.has(thread))], times);
  const forNs = wanted.filter((count) => Math.round(count) >= limit).length * times.stepNs;
  return forNs < minDurationNs ? null : { workers: [...workers], forNs };
}
