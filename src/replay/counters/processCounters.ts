// Assigns counter series to processes and threads. They come from the launcher's sampler and from the threads themselves.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { isRate, ownOsThread } from '../../model/trace/counters.ts';
import type { CounterKind } from '../../model/vocabulary.ts';
import type { KnownProcess } from '../processes/processes.ts';
import type { ThreadReplay } from '../thread/threadReplay.ts';
import type { SampledSeries } from './sampledSeries.ts';
import { settleShares } from './settleShares.ts';

/** A series with a known end. */
export interface AssignedSeries {
  readonly kind: CounterKind;
  readonly fromNs: readonly number[];
  readonly value: readonly number[];
  readonly endNs: number;
}

export interface ThreadCounters {
  /** Name of the OS thread. */
  readonly name: string;
  readonly series: readonly AssignedSeries[];
}

export interface ProcessCounters {
  readonly whole: readonly AssignedSeries[];
  /** By index in {@link KnownProcess.threads}. */
  readonly threads: readonly (readonly AssignedSeries[])[];
  /** OS threads that don't run the program's JavaScript, such as those of libuv and V8. Ordered by first sample. */
  readonly others: readonly ThreadCounters[];
}

export interface MachineCounters {
  readonly machine: readonly AssignedSeries[];
  /** By process. */
  readonly processes: readonly ProcessCounters[];
}

type SeriesOfThread = AssignedSeries & { readonly of: SampledSeries };

/** O(series × log processes + threads). */
export function assignCounters(processes: readonly KnownProcess[], samplers: readonly ThreadReplay[]): MachineCounters {
  const sampled = samplers.flatMap(({ counters, state }) =>
    settleShares(counters.series)
      .filter(({ pid, value }) => pid === 0 || value.length > 0)
      .map((series): SeriesOfThread => ({ of: series, ...toAssignedSeries(series, state.nowNs) })),
  );
  const byProcess = groupByProcess(processes, sampled);
  return {
    machine: sampled.filter(({ of }) => of.pid === 0),
    processes: processes.map((process) => assignToThreads(process, byProcess.get(process) ?? [])),
  };
}

/** If several processes had the same pid, a series belongs to the last one that started before it. */
function groupByProcess(
  processes: readonly KnownProcess[],
  sampled: readonly SeriesOfThread[],
): ReadonlyMap<KnownProcess | undefined, readonly SeriesOfThread[]> {
  const byPid = Map.groupBy(processes, ({ pid }) => pid);
  return Map.groupBy(sampled, ({ of, fromNs: [first] }) => {
    const samePid = byPid.get(of.pid) ?? [];
    return first === undefined ? undefined : samePid[countBefore(samePid.length, (at) => samePid[at].startNs <= first) - 1];
  });
}

/** `own`: the sampled series of the process. */
function assignToThreads({ threads }: KnownProcess, own: readonly SeriesOfThread[]): ProcessCounters {
  const byOsThread = Map.groupBy(own, ({ of }) => of.osThread);
  const osThreads = threads.map(({ header }) => header.osThread ?? 0);
  const ofProcess = new Set([0, ...osThreads]);
  // Rates that a thread records itself are known up to its last sample. Other values hold until the end of the thread.
  const reported = threads.map(({ replay }) =>
    withoutFurtherEmpty(replay.counters.series).map(
      (series): SeriesOfThread => ({
        of: series,
        ...toAssignedSeries(series, isRate(series.kind) ? series.lastNs : replay.state.nowNs),
      }),
    ),
  );
  const endNs = threads.reduce((last, { replay }) => Math.max(last, replay.state.nowNs), 0);
  // If the launcher could not sample a process, its main thread records the process's CPU time and memory.
  const isOfProcess = ({ kind, of }: SeriesOfThread): boolean => (kind === 'running' && of.osThread !== ownOsThread) || kind === 'memory';
  return {
    whole: [...(byOsThread.get(0) ?? []), ...reported.flat().filter(isOfProcess)].map((one) => extendTo(endNs, one)),
    threads: reported.map((series, thread) => {
      const sampled = osThreads[thread] === 0 ? [] : (byOsThread.get(osThreads[thread]) ?? []);
      return [...sampled, ...series.filter((one) => !isOfProcess(one) && !sampled.some(({ kind }) => kind === one.kind))];
    }),
    others: [...byOsThread].flatMap(([osThread, series]) => (ofProcess.has(osThread) ? [] : [{ name: series[0].of.name, series }])),
  };
}

/** A series without values is not shown. One is enough to say that the thread was sampled. */
function withoutFurtherEmpty(series: readonly SampledSeries[]): readonly SampledSeries[] {
  return series.filter(({ value }, at) => at === 0 || value.length > 0);
}

/** Extends values that are not rates to the end of the process. The sampler only notices the end in its next pass. */
function extendTo(endNs: number, series: AssignedSeries): AssignedSeries {
  return isRate(series.kind) ? series : { ...series, endNs: Math.max(series.endNs, endNs) };
}

function toAssignedSeries({ kind, fromNs, value, endNs }: SampledSeries, knownToNs: number): AssignedSeries {
  return { kind, fromNs, value, endNs: Number.isNaN(endNs) ? knownToNs : endNs };
}
