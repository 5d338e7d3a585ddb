// Converts all times of a trace from the clock of the program to a time that does not advance in a standstill.

import type { Observation } from '../../model/facts/observations.ts';
import { observationTypes } from '../../model/facts/observations.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { PromiseFacts } from '../../model/trace/promiseFacts.ts';
import { type Standstill, traceTime } from '../../model/trace/standstills.ts';
import { Times } from '../../model/trace/times.ts';
import type { Trace, TraceHeader } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';

type Convert = (clockNs: Nanoseconds) => Nanoseconds;

/** Keeps all indexes, and leaves `trace` unchanged. O(rows log standstills). */
export function removeStandstills(trace: Trace, standstills: readonly Standstill[]): Trace {
  const convert: Convert = (clockNs) => traceTime(standstills, clockNs);
  const range = <Range extends TimeRange>(each: Range): Range => ({ ...each, fromNs: convert(each.fromNs), toNs: convert(each.toNs) });
  const { counters } = trace;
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
    promises: convertPromises(trace.promises, convert, trace.header.durationNs),
    counters: { ...convertTable(counters, convert), series: counters.series.map((each) => ({ ...each, endNs: convert(each.endNs) })) },
  };
}

function convertTable<Table extends object>(table: Table, convert: Convert): Table {
  const convertColumn = (column: unknown): unknown => (column instanceof Times ? Times.view(column.toArray().map(convert)) : column);
  return Object.fromEntries(Object.entries(table).map(([name, column]) => [name, convertColumn(column)])) as Table;
}

function convertHeader(header: TraceHeader, convert: Convert): TraceHeader {
  const { trigger, endlessStalls } = header;
  return {
    ...header,
    durationNs: convert(header.durationNs),
    ...(endlessStalls && { endlessStalls: endlessStalls.map((stall) => ({ ...stall, startNs: convert(stall.startNs) })) }),
    ...(trigger && {
      trigger: { ...trigger, atNs: convert(trigger.atNs), durationNs: convert(trigger.atNs) - convert(trigger.atNs - trigger.durationNs) },
    }),
  };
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
