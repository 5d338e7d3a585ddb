// Finds the standstills in each snapshot of a trace, and removes them.

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { observationTypes } from '../../model/facts/observations.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { CounterTable } from '../../model/trace/counters.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { PromiseFacts } from '../../model/trace/promiseFacts.ts';
import type { Standstill } from '../../model/trace/standstills.ts';
import { traceTime } from '../../model/trace/standstills.ts';
import { Times } from '../../model/trace/times.ts';
import type { Trace, TraceHeader } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { ThreadPart } from '../assemble/assembleMetadata.ts';

/** By thread, in order of time. */
type PausesByThread = readonly (readonly TimeRange[])[];

type Convert = (clockNs: Nanoseconds) => Nanoseconds;

export class ProgramClock {
  #key = '';
  #revision = 0;

  /**
   * O(spans) without pauses, else O(rows). An excerpt keeps the time of the clock, because the standstills before it are unknown.
   * So does a merged trace.
   * @param parts - have the newest pauses, also if the snapshot reuses older spans
   */
  convert(snapshot: Trace, parts: readonly ThreadPart[]): Trace {
    const pauses = parts.map(({ spans }) =>
      spans.filter(({ kind }) => kind === spanCode.paused).map(({ startNs, endNs }) => ({ fromNs: startNs, toNs: endNs })),
    );
    if (snapshot.header.excerpt !== null || snapshot.header.merged !== undefined || pauses.every((own) => own.length === 0))
      return snapshot;
    const standstills = findStandstills(snapshot, pauses);
    const key = keyOf(standstills, snapshot.header.durationNs);
    if (key !== this.#key) this.#revision++;
    this.#key = key;
    const trace = standstills.length === 0 ? snapshot : removeStandstills(snapshot, standstills);
    return { ...trace, tasks: { ...trace.tasks, revision: trace.tasks.revision + this.#revision } };
  }
}

/** Changes if earlier rows may get other times. A standstill that lasts until now moves none when it grows. */
function keyOf(standstills: readonly Standstill[], nowNs: number): string {
  return standstills.map(({ clockFromNs, clockToNs }) => `${clockFromNs}-${clockToNs < nowNs ? clockToNs : ''}`).join();
}

/**
 * Finds the times in which a debugger held at least one thread, and no other thread ran on.
 * Between two moments at which a thread stops or continues, the program stands still from the last time that an unpaused thread ran. The
 * idle time before that stays, because that thread has really waited for it. O((slices + pauses) log pauses).
 */
function findStandstills(trace: Trace, pauses: PausesByThread): readonly Standstill[] {
  const changes = pauses.flat().flatMap(({ fromNs, toNs }) => [[fromNs, 1] as const, [toNs, -1] as const]);
  changes.sort(([a], [b]) => a - b);
  const edges = changes.map(([atNs]) => atNs);
  const ranUntilNs = lastWorkBefore(trace, pauses, edges);
  const found: Standstill[] = [];
  let [paused, removedNs] = [0, 0];
  for (let at = 1; at < edges.length; at++) {
    paused += changes[at - 1][1];
    const [fromNs, toNs] = [Math.max(edges[at - 1], ranUntilNs[at]), edges[at]];
    if (paused <= 0 || fromNs >= toNs) continue;
    const continued = found.at(-1)?.clockToNs === fromNs ? found.pop() : undefined;
    found.push({ atNs: fromNs - removedNs, clockFromNs: fromNs, ...continued, clockToNs: toNs });
    removedNs += toNs - fromNs;
  }
  return found;
}

/** For each edge: the latest end of the work that started before it. Code that the debugger evaluates is no work. */
function lastWorkBefore({ slices, tasks, threads }: Trace, pauses: PausesByThread, edges: readonly Nanoseconds[]): Float64Array {
  const untilNs = new Float64Array(edges.length + 1);
  const add = (thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): void => {
    const own = pauses[thread];
    const pause = own[countBefore(own.length, (at) => own[at].fromNs <= fromNs) - 1];
    if (pause !== undefined && toNs <= pause.toNs) return;
    const next = countBefore(edges.length, (at) => edges[at] <= fromNs);
    if (toNs > untilNs[next]) untilNs[next] = toNs;
  };
  for (let slice = 0; slice < slices.count; slice++)
    if (slices.depth[slice] === 0) add(tasks.thread[slices.task[slice]], slices.startNs.at(slice), slices.endNs.at(slice));
  // A thread may have run where it has no records.
  for (const [thread, { gaps, unrecordedWork, endNs }] of threads.entries())
    for (const { fromNs, toNs } of [...gaps, ...unrecordedWork]) if (threads.length > 1) add(thread, fromNs, endNs < toNs ? endNs : toNs);
  for (let at = 1; at < untilNs.length; at++) untilNs[at] = Math.max(untilNs[at], untilNs[at - 1]);
  return untilNs;
}

/**
 * Converts all times of a trace from the clock of the program to a time that does not advance in a standstill. Keeps all indexes, and
 * leaves `trace` unchanged. O(rows log standstills).
 */
function removeStandstills(trace: Trace, standstills: readonly Standstill[]): Trace {
  const convert: Convert = (clockNs) => traceTime(standstills, clockNs);
  const range = <Range extends TimeRange>(each: Range): Range => ({ ...each, fromNs: convert(each.fromNs), toNs: convert(each.toNs) });
  return {
    ...trace,
    header: { ...convertHeader(trace.header, convert), standstills },
    threads: trace.threads.map((thread) => ({
      ...thread,
      startNs: convert(thread.startNs),
      endNs: convert(thread.endNs),
      gaps: thread.gaps.map(range),
      unrecordedWork: thread.unrecordedWork.map(range),
    })),
    tasks: convertTable(trace.tasks, convert),
    slices: convertTable(trace.slices, convert),
    waits: convertTable(trace.waits, convert),
    events: convertTable(trace.events, convert),
    spans: convertTable(trace.spans, convert),
    pendingPromises: convertTable(trace.pendingPromises, convert),
    observations: trace.observations.map((each) => convertObservation(each, convert)),
    ...(trace.commands && { commands: trace.commands.map((each) => convertCommand(trace, each, convert)) }),
    promises: convertPromises(trace.promises, convert, trace.header.durationNs),
    counters: convertCounters(trace.counters, convert),
  };
}

/** The samples of a standstill all start at the same time, so only the last of them stays. */
function convertCounters(counters: CounterTable, convert: Convert): CounterTable {
  const fromNs = counters.fromNs.toArray().map(convert);
  const kept: number[] = [];
  const series = counters.series.map((each) => {
    const firstSample = kept.length;
    for (let sample = each.firstSample; sample < each.endSample; sample++)
      if (sample + 1 === each.endSample || fromNs[sample + 1] > fromNs[sample]) kept.push(sample);
    return { ...each, firstSample, endSample: kept.length, endNs: convert(each.endNs) };
  });
  const select = (column: ArrayLike<number>): Float64Array => Float64Array.from(kept, (sample) => column[sample]);
  return { series, count: kept.length, fromNs: Times.view(select(fromNs)), value: select(counters.value) };
}

function convertTable<Table extends object>(table: Table, convert: Convert): Table {
  const convertColumn = (column: unknown): unknown => (column instanceof Times ? Times.view(column.toArray().map(convert)) : column);
  return Object.fromEntries(Object.entries(table).map(([name, column]) => [name, convertColumn(column)])) as Table;
}

function convertHeader(header: TraceHeader, convert: Convert): TraceHeader {
  const { trigger, endlessStalls, stoppedNs } = header;
  return {
    ...header,
    durationNs: convert(header.durationNs),
    ...(stoppedNs !== undefined && { stoppedNs: convert(stoppedNs) }),
    ...(endlessStalls && { endlessStalls: endlessStalls.map((stall) => ({ ...stall, startNs: convert(stall.startNs) })) }),
    ...(trigger && {
      trigger: { ...trigger, atNs: convert(trigger.atNs), durationNs: convert(trigger.atNs) - convert(trigger.atNs - trigger.durationNs) },
    }),
  };
}

function convertCommand({ spans }: Trace, command: Command, convert: Convert): Command {
  const { span, behindNs, polledNs } = command;
  const sentNs = spans.startNs.at(span);
  const convertedNs = Number.isFinite(behindNs) ? convert(sentNs + behindNs) - convert(sentNs) : behindNs;
  return { ...command, behindNs: convertedNs, polledNs: convert(polledNs) };
}

function convertObservation(observation: Observation, convert: Convert): Observation {
  const { names, types } = observationTypes[observation.kind].fields;
  const times = ['timeNs', ...names.filter((_, at) => types[at] === 'time')];
  return { ...observation, ...Object.fromEntries(times.map((name) => [name, convert(Reflect.get(observation, name))])) };
}

/** The start of the longest lifetime in a backlog is unknown, so it loses every standstill that it can contain. */
function convertPromises(promises: PromiseFacts, convert: Convert, endNs: Nanoseconds): PromiseFacts {
  return {
    ...promises,
    ignored: promises.ignored.map((each) => ({ ...each, returnedNs: convert(each.returnedNs), settledNs: convert(each.settledNs) })),
    overtaken: promises.overtaken.map((each) => ({ ...each, subscribedNs: convert(each.subscribedNs) })),
    backlogs: promises.backlogs.map((each) => {
      const startNs = convert(each.startNs);
      const removedNs = endNs - each.startNs - (convert(endNs) - startNs);
      return {
        ...each,
        startNs,
        endNs: convert(each.endNs),
        firstLifetimeNs: convert(each.startNs + each.firstLifetimeNs) - startNs,
        longestLifetimeNs: Math.max(0, each.longestLifetimeNs - removedNs),
      };
    }),
  };
}
