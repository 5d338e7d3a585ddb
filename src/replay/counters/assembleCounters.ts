// Creates the counter table of a trace, and the system lanes that show the counters.
//
//   machine ▸ CPU of the machine
//   process ▸ CPU ▸ memory
//                 ▸ libuv pool ▸ one lane for each of its threads
//                 ▸ for each JavaScript thread: CPU, event loop, loop delay, heap
//                 ▸ runtime threads ▸ one lane for each other OS thread

import { countBefore } from '../../model/columns/binarySearch.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import { threadPoolSizeOf } from '../../model/stored/machine.ts';
import { type CounterSeries, type CounterTable, counterScale, noCounters, poolLaneName } from '../../model/trace/counters.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { Times } from '../../model/trace/times.ts';
import type { Lane } from '../../model/trace/trace.ts';
import { type CounterKind, codeOf, counterKinds, spanKinds } from '../../model/vocabulary.ts';
import type { RunMetadata } from '../assemble/assembleMetadata.ts';
import type { LaneList } from '../assemble/laneList.ts';
import type { KnownThread } from '../processes/processes.ts';
import { type Activity, delaySeries, poolSeries } from './derivedCounters.ts';
import { type AssignedSeries, assignCounters, type ProcessCounters, type ThreadCounters } from './processCounters.ts';

export interface AssembledCounters {
  readonly counters: CounterTable;
  /** Their lanes, which come after all other lanes. */
  readonly order: readonly number[];
}

/** Thread names of the libuv thread pool since libuv 1.50. Older versions don't name their threads. */
const poolThread = /^libuv-worker/;
/** Readers take time for each series, and a trace is untrusted. */
const maxRanges = 200;

/** Adds lanes only to processes with samples. O(samples + lanes), plus one pass over the activity. */
export function assembleCounters(
  { processes, runs, lanes: { list, threadLane }, header }: RunMetadata,
  activity: Activity,
): AssembledCounters {
  const assigned = runs.map((run) => ({ ...assignCounters(run.processes, run.samplers), lane: run.machineLane }));
  const ofProcesses = assigned.flatMap((run) => run.processes);
  const ofMachines = assigned.filter(({ machine }) => machine.length > 0);
  if (ofMachines.length === 0 && !ofProcesses.some(isSampled)) return { counters: noCounters, order: [] };
  const processOf = processes.flatMap(({ threads }, process) => threads.map(() => process));
  const sizes = processes.map(({ threads }) => threadPoolSizeOf(threads[0].header.threadPoolSize));
  const pools = poolSeries(activity, processOf, sizes);
  const delays = delaySeries(activity, threadLane.length);
  const { lanes } = list;
  const table = new CounterLanes(list);
  let thread = 0;
  processes.forEach(({ pid, threads }, index) => {
    const first = thread;
    thread += threads.length;
    const counters = ofProcesses[index];
    if (!isSampled(counters)) return;
    const delayOf = (position: number): readonly AssignedSeries[] =>
      asList(delays[first + position]).flatMap((series) => splitSeries(series, fullDetailOf([threads[position]])));
    table.addProcess({
      parent: lanes[threadLane[first]].parent,
      pid,
      threadLanes: threads.map((_, position) => lanes[threadLane[first + position]]),
      firstThread: first,
      counters: { ...counters, threads: counters.threads.map((series, position) => [...series, ...delayOf(position)]) },
      pool: pools[index].flatMap((series) => splitSeries(series, fullDetailOf(threads))),
    });
  });
  // Each launcher on a machine samples all of it.
  for (const [parent, [{ machine }]] of Map.groupBy(ofMachines, ({ lane }) => lane))
    table.add({ ...system, parent, name: 'CPU of the machine' }, machine);
  // The launcher samples the whole run, also for an excerpt of it.
  const range = header.excerpt ?? { fromNs: 0, toNs: Infinity };
  return { counters: table.table(range), order: list.takeOrder() };
}

const system = { kind: 'system', pid: 0, threadId: 0, thread: -1, source: 0 } as const;

function isSampled({ whole, threads, others }: ProcessCounters): boolean {
  return whole.length + others.length > 0 || threads.some((series) => series.length > 0);
}

function asList<T>(value: T | null | undefined): readonly T[] {
  return value == null ? [] : [value];
}

interface ProcessToAdd {
  /** Index of the process's lane. */
  readonly parent: number;
  readonly pid: number;
  readonly threadLanes: readonly Lane[];
  readonly firstThread: number;
  readonly counters: ProcessCounters;
  readonly pool: readonly AssignedSeries[];
}

class CounterLanes {
  readonly #list: LaneList;
  readonly #series: { readonly lane: number; readonly thread: number; readonly assigned: AssignedSeries }[] = [];

  constructor(list: LaneList) {
    this.#list = list;
  }

  addProcess({ parent, pid, threadLanes, firstThread, counters: { whole, threads, others }, pool }: ProcessToAdd): void {
    const lane = { ...system, pid };
    const cpuLane = this.add({ ...lane, parent, name: 'CPU' }, ofKinds(whole, 'running', 'runnable'));
    const memory = ofKinds(whole, 'memory');
    if (memory.length > 0) this.add({ ...lane, parent: cpuLane, name: 'memory' }, memory);
    const isPool = ({ name }: ThreadCounters): boolean => poolThread.test(name);
    this.#addGroup({ ...lane, parent: cpuLane, name: poolLaneName }, pool, others.filter(isPool));
    threads.forEach((series, position) => {
      const { name, threadId } = threadLanes[position];
      for (const [label, ...kinds] of threadRows) {
        const own = ofKinds(series, ...kinds);
        if (own.length > 0)
          this.add({ ...lane, threadId, parent: cpuLane, name: `${label} · ${name}` }, own, firstThread + position, `${threadId} ${label}`);
      }
    });
    this.#addGroup(
      { ...lane, parent: cpuLane, name: 'runtime threads' },
      [],
      others.filter((thread) => !isPool(thread)),
    );
  }

  #addGroup(lane: Lane, series: readonly AssignedSeries[], threads: readonly ThreadCounters[]): void {
    if (series.length + threads.length === 0) return;
    const parent = this.add(lane, series);
    const nameOf = (thread: ThreadCounters): string => thread.name || 'thread';
    const sameName = Map.groupBy(threads, nameOf);
    const numbers = new Map<string, number>();
    for (const thread of threads) {
      const name = nameOf(thread);
      const number = (numbers.get(name) ?? 0) + 1;
      numbers.set(name, number);
      this.add({ ...lane, parent, name: sameName.get(name)!.length === 1 ? name : `${name} ${number}` }, thread.series, -1, name);
    }
  }

  add(lane: Lane, series: readonly AssignedSeries[], thread = -1, key = lane.name): number {
    const index = this.#list.set(`counter ${lane.parent} ${key}`, lane);
    for (const assigned of series) this.#series.push({ lane: index, thread, assigned });
    return index;
  }

  /** Returns the values within `range`. */
  table(range: TimeRange): CounterTable {
    if (this.#series.length === 0) return noCounters;
    const capacity = this.#series.reduce((sum, { assigned }) => sum + assigned.fromNs.length, 0);
    const [fromNs, value] = [new Float64Array(capacity), new Float64Array(capacity)];
    let count = 0;
    const series = this.#series.map(({ lane, thread, assigned }): CounterSeries => {
      const scale = scaleOf(assigned.kind);
      const firstSample = count;
      const endNs = Math.min(assigned.endNs, range.toNs);
      assigned.fromNs.forEach((time, sample) => {
        if (time >= range.toNs || (assigned.fromNs[sample + 1] ?? endNs) <= range.fromNs) return;
        fromNs[count] = Math.max(time, range.fromNs);
        value[count++] = assigned.value[sample] * scale;
      });
      return { lane, kind: codeOf(counterKinds, assigned.kind), thread, firstSample, endSample: count, endNs };
    });
    const table = { series, count, fromNs: Times.of(fromNs.subarray(0, count)), value: count < capacity ? value.slice(0, count) : value };
    freeColumn(fromNs);
    return table;
  }
}

/** The label comes before the name of the thread, because the end of a long name is cut. */
const threadRows = [
  ['CPU', 'running', 'runnable'],
  ['event loop', 'eventLoop'],
  ['loop delay', 'eventLoopDelay'],
  ['heap', 'heap'],
] as const satisfies readonly (readonly [string, ...CounterKind[]])[];

function ofKinds(series: readonly AssignedSeries[], ...kinds: readonly CounterKind[]): AssignedSeries[] {
  return kinds.flatMap((kind) => series.filter((one) => one.kind === kind && one.value.length > 0));
}

function scaleOf(kind: CounterKind): number {
  return kind === 'running' || kind === 'runnable' || kind === 'eventLoop' ? counterScale.part : counterScale.whole;
}

/**
 * Limits counters that are computed from callbacks to the times in which callbacks were recorded. The last times in which none of the
 * threads was at level `watch`, in order. O(changes of levels × their logarithm).
 */
function fullDetailOf(threads: readonly KnownThread[]): readonly TimeRange[] {
  const watched = threads
    .flatMap(({ replay }) => replay.levels.spansUntil(Infinity).filter(({ kind }) => spanKinds[kind] === 'watch'))
    .sort((a, b) => a.startNs - b.startNs);
  const ranges: TimeRange[] = [];
  let fromNs = 0;
  for (const { startNs, endNs } of watched) {
    if (startNs > fromNs) ranges.push({ fromNs, toNs: startNs });
    fromNs = Math.max(fromNs, endNs);
  }
  return [...ranges, { fromNs, toNs: Infinity }].slice(-maxRanges);
}

/** One series for each range in which `series` has values. */
function splitSeries(series: AssignedSeries, ranges: readonly TimeRange[]): readonly AssignedSeries[] {
  const { fromNs, value } = series;
  return ranges.flatMap((range) => {
    const endNs = Math.min(series.endNs, range.toNs);
    if (range.fromNs === 0 && endNs === series.endNs) return [series];
    if (range.fromNs >= endNs) return [];
    const first = Math.max(0, countBefore(fromNs.length, (at) => fromNs[at] <= range.fromNs) - 1);
    const end = countBefore(fromNs.length, (at) => fromNs[at] < endNs);
    const times = fromNs.slice(first, end).map((time) => Math.max(time, range.fromNs));
    return [{ ...series, fromNs: times, value: value.slice(first, end), endNs }];
  });
}
