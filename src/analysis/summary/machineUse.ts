// How a run used its machine: CPU time and memory by process, and thread pools of unsuitable size.

import { poolLaneName } from '../../model/trace/counters.ts';
import type { LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { runOfLane } from '../../model/trace/runs.ts';
import type { RunTotals } from '../../model/trace/runTotals.ts';
import type { Lane } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { processorsOf } from '../account/cpuShortage.ts';
import { findSeries, integralOf, sumSeries, type TimeGrid, timeGridFor } from '../time/counterTimes.ts';

export interface MachineUse {
  /** Number of CPUs that the run could use: those of the machine, limited by CPU affinity and control groups. */
  readonly cpus: number;
  /** By start time; processes without samples are omitted. */
  readonly processes: readonly ProcessUse[];
  readonly warnings: readonly PoolWarning[];
}

interface ProcessUse {
  readonly name: string;
  readonly pid: number;
  /** Total CPU time of the process's threads. */
  readonly runningNs: Nanoseconds;
  /** Total time in which the threads were ready to run but waited for a CPU. Null if the system does not report it. */
  readonly runnableNs: Nanoseconds | null;
  /** Null if it was not sampled. */
  readonly maxMemoryBytes: number | null;
}

/** A number of threads that doesn't suit the machine, with the measurements that show it. */
export type PoolWarning =
  /** Requests waited for a thread of the libuv thread pool while CPUs and the program's JavaScript threads were idle. */
  | {
      readonly kind: 'poolTooSmall';
      readonly process: string;
      readonly threads: number;
      readonly forNs: Nanoseconds;
      readonly maxQueued: number;
    }
  /** More threads of the libuv thread pool were ready to run at the same time than there are CPUs. */
  | {
      readonly kind: 'poolTooLarge';
      readonly process: string;
      readonly threads: number;
      readonly forNs: Nanoseconds;
      readonly maxBusy: number;
    }
  /** More JavaScript threads were ready to run at the same time than there are CPUs. */
  | { readonly kind: 'tooManyThreads'; readonly threads: number; readonly forNs: Nanoseconds; readonly maxBusy: number };

/** Minimum duration of a problem, in nanoseconds and as a fraction of the run, to be worth a warning. */
const minDurationNs = 100e6;
const minFraction = 0.05;
/** A thread that needs a CPU for less than this fraction of the time counts as idle. */
const idleFraction = 0.5;

/** The parts of a trace that this analysis needs. */
type Run = Pick<RunTotals, 'header' | 'lanes' | 'threads' | 'counters'>;

/** Null if nothing was sampled. O(samples + series × 5,000). */
export function machineUse(trace: Run): MachineUse | null {
  const { series } = trace.counters;
  if (series.length === 0) return null;
  const byProcess = Map.groupBy(series.keys(), (index) => processOf(trace.lanes, series[index].lane));
  const processes = [...byProcess].filter(([process]) => process >= 0).sort(([a], [b]) => a - b);
  const cpus = processorsOf(trace.header);
  return {
    cpus,
    processes: processes.flatMap(([process, own]) => usageOfProcess(trace, process, own) ?? []),
    // They compare the processes with one machine.
    warnings: trace.header.merged === undefined ? findPoolWarnings(trace, processes, cpus) : [],
  };
}

/** The lane of a process, and the indexes of its counter series. */
type ProcessSeries = readonly [process: number, own: readonly number[]];

function usageOfProcess(trace: Run, process: number, own: readonly number[]): ProcessUse | null {
  const { name, pid } = trace.lanes[process];
  const isWhole = (lane: LaneIndex): boolean => trace.lanes[lane].parent === process;
  const sum = (kind: 'running' | 'runnable'): number =>
    findSeries(trace, own, kind, isWhole).reduce((total, series) => total + integralOf(trace, series), 0);
  const memory = findSeries(trace, own, 'memory');
  const runnableNs = runOfLane(trace, process).machine.unsampled === undefined ? sum('runnable') : null;
  if (memory.length === 0 && findSeries(trace, own, 'running', isWhole).length === 0) return null;
  const peak = memory.length === 0 ? null : memory.reduce((most, series) => Math.max(most, maxOf(trace, series)), 0);
  return { name, pid, runningNs: sum('running'), runnableNs, maxMemoryBytes: peak };
}

function maxOf({ counters, header }: Run, series: number): number {
  const { firstSample, endSample } = counters.series[series];
  // A heap snapshot after the end of the run takes memory that the program has not used.
  const isInRun = (at: number): boolean => at === 0 || counters.fromNs.at(firstSample + at) <= header.durationNs;
  return counters.value.subarray(firstSample, endSample).reduce((peak, value, at) => (isInRun(at) ? Math.max(peak, value) : peak), 0);
}

/** The process that contains a system lane; −1 for lanes of the machine. */
function processOf(lanes: readonly Lane[], lane: LaneIndex): number {
  let at = lane;
  while (at >= 0 && lanes[at].kind === 'system') at = lanes[at].parent;
  return at >= 0 && lanes[at].kind === 'process' ? at : -1;
}

function findPoolWarnings(trace: Run, processes: readonly ProcessSeries[], cpus: number): readonly PoolWarning[] {
  const { lanes, header, counters } = trace;
  const times = timeGridFor(header.durationNs);
  const minSteps = Math.max(minDurationNs, header.durationNs * minFraction) / times.stepNs;
  const all = [...counters.series.keys()];
  const parentOf = (lane: LaneIndex): Lane | undefined => lanes[lanes[lane].parent];
  const demandOf = (among: readonly number[], matches: (lane: LaneIndex, thread: ThreadIndex) => boolean): Float64Array =>
    sumSeries(trace, [...findSeries(trace, among, 'running', matches), ...findSeries(trace, among, 'runnable', matches)], times);
  const running = findSeries(trace, all, 'running', (lane) => parentOf(lane)?.kind === 'process');
  const machine = demandOf(all, (lane) => parentOf(lane)?.kind === 'machine');
  const usage: UsageOverTime = { times, minSteps, cpus, machine, own: sumSeries(trace, running, times) };
  const poolSizes = new Map(header.processes.toReversed().map(({ pid, threadPoolSize }) => [pid, threadPoolSize]));
  const warnings = processes.flatMap(([process, own]): PoolWarning[] => {
    const queuedSeries = findSeries(trace, own, 'poolQueued');
    const isPool = (lane: LaneIndex): boolean => parentOf(lane)?.name === poolLaneName;
    if (queuedSeries.length === 0 && !own.some((series) => isPool(counters.series[series].lane))) return [];
    const { name, pid } = lanes[process];
    const threads = poolSizes.get(pid) ?? 0;
    const script = demandOf(own, (_, thread) => thread >= 0);
    const small = measureQueueWhileIdle(usage, sumSeries(trace, queuedSeries, times), script);
    const large = measureOversubscription(usage, demandOf(own, isPool));
    return [
      ...(small === null ? [] : [{ kind: 'poolTooSmall' as const, process: name, threads, forNs: small.forNs, maxQueued: small.peak }]),
      ...(large === null ? [] : [{ kind: 'poolTooLarge' as const, process: name, threads, forNs: large.forNs, maxBusy: large.peak }]),
    ];
  });
  const oversubscribed = measureOversubscription(
    usage,
    demandOf(all, (_, thread) => thread >= 0),
  );
  if (oversubscribed === null) return warnings;
  return [
    ...warnings,
    { kind: 'tooManyThreads', threads: trace.threads.length, forNs: oversubscribed.forNs, maxBusy: oversubscribed.peak },
  ];
}

interface UsageOverTime {
  readonly times: TimeGrid;
  /** Minimum number of steps in which a problem must occur. */
  readonly minSteps: number;
  readonly cpus: number;
  /** Number of CPUs in use at each step: by all programs, and by the run. */
  readonly machine: Float64Array;
  readonly own: Float64Array;
}

interface Measurement {
  readonly forNs: Nanoseconds;
  readonly peak: number;
}

/** Steps in which requests were queued although at least one CPU was idle and no JavaScript thread was too busy to take results. */
function measureQueueWhileIdle(
  { times, minSteps, cpus, machine, own }: UsageOverTime,
  queued: Float64Array,
  script: Float64Array,
): Measurement | null {
  return measure(times, minSteps, queued, (at) => {
    const idle = cpus - Math.max(machine[at], own[at]);
    return queued[at] > 0 && machine[at] > 0 && idle >= 1 && script[at] < idleFraction;
  });
}

/** Steps in which more threads needed a CPU than there are, while other programs used less than half of the CPUs. */
function measureOversubscription({ times, minSteps, cpus, machine, own }: UsageOverTime, wanted: Float64Array): Measurement | null {
  return measure(times, minSteps, wanted, (at) => {
    const others = Math.max(0, machine[at] - own[at]);
    return wanted[at] > cpus + idleFraction && others < cpus / 2;
  });
}

function measure(
  { count, stepNs }: TimeGrid,
  minSteps: number,
  values: Float64Array,
  isAffected: (at: number) => boolean,
): Measurement | null {
  let times = 0;
  let peak = 0;
  for (let at = 0; at < count; at++) {
    if (!isAffected(at)) continue;
    times++;
    peak = Math.max(peak, values[at]);
  }
  return times < minSteps ? null : { forNs: times * stepNs, peak };
}
