// Finds out why the threads of a run have waited for a CPU.

import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { findSeries, integralOf, sumSeries, timeGridFor } from '../time/counterTimes.ts';
import { stealSeriesOf } from './periods.ts';

export interface CpuShortage {
  /** `threads`: the run had more of them at work than there are CPUs. `machine`: other programs took the CPUs. `host`: the host of the virtual machine did. */
  readonly cause: 'quota' | 'threads' | 'machine' | 'host';
  /** Those that have waited much, including the threads of libuv and V8. */
  readonly threads: number;
  readonly cpus: number;
}

/** A run that gets this part of its CPUs while it waits has used them up itself. */
const minUse = 3 / 4;
/** A thread counts if it has waited for this part of the longest wait. */
const minWait = 1 / 2;

/** O(samples + series × 5,000). */
export const cpuShortageOf: (trace: Trace) => CpuShortage = oncePerTrace((trace) => {
  const { counters, lanes, header } = trace;
  const all = [...counters.series.keys()];
  const parentKind = (lane: number): string | undefined => lanes[lanes[lane].parent]?.kind;
  const grid = timeGridFor(header.durationNs);
  const [running, waiting] = (['running', 'runnable'] as const).map((kind) =>
    sumSeries(
      trace,
      findSeries(trace, all, kind, (lane) => parentKind(lane) === 'process'),
      grid,
    ),
  );
  const use = waiting.reduce((sum, share, at) => sum + share * running[at], 0) / waiting.reduce((sum, share) => sum + share, 0);
  const waits = findSeries(trace, all, 'runnable', (lane) => parentKind(lane) === 'system').map((series) => integralOf(trace, series));
  const longestNs = waits.reduce((most, ns) => Math.max(most, ns), 0);
  const [cpus, threads] = [processorsOf(header), waits.filter((ns) => ns >= longestNs * minWait).length];
  const stolenNs = [...stealSeriesOf(trace).values()].reduce((sum, series) => sum + integralOf(trace, series), 0);
  if (stolenNs > waits.reduce((sum, ns) => sum + ns, 0)) return { cause: 'host', threads, cpus };
  const isUsedUp = use >= cpus * minUse;
  const isQuota = cpus === header.machine.controlGroup?.cpus && cpus < header.machine.cpus;
  return { cause: !isUsedUp ? 'machine' : isQuota ? 'quota' : 'threads', threads, cpus };
});

export function processorsOf(header: Trace['header']): number {
  const { cpus, availableParallelism, controlGroup } = header.machine;
  return Math.min(cpus, availableParallelism ?? cpus, controlGroup?.cpus ?? cpus);
}
