// The summary of a run, printed by `info` and by `run --json`.

import type { RunExcerpt } from '../../model/contract/launch.ts';
import type { TraceLevel } from '../../model/contract/levels.ts';
import type { Trigger } from '../../model/contract/triggers.ts';
import type { ImportOrigin } from '../../model/stored/imported.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { endingsOfRuns, type RunEnding, runOf, runsOf, startOfTriggeredRun } from '../../model/trace/runs.ts';
import type { RunTotals } from '../../model/trace/runTotals.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type Transport, transports, type UnmatchedReason, unmatchedReasons } from '../../model/vocabulary.ts';
import { type StateTimes, timeByState } from '../account/threadStates.ts';
import { threadName } from '../threadNames.ts';
import { recordedTime } from '../time/recordedTime.ts';
import { unrecordedTime } from '../time/unrecordedWork.ts';
import { type FunctionSummary, functionSummaries } from './functionSummary.ts';
import { type MachineUse, machineUse } from './machineUse.ts';
import { type NeverSettled, pendingFunctions } from './pendingFunctions.ts';
import { totalsOfTrace } from './totalsOfTrace.ts';

export type { FunctionSummary } from './functionSummary.ts';
export type { MachineUse } from './machineUse.ts';
export type { NeverSettled } from './pendingFunctions.ts';

export interface Summary {
  readonly level: TraceLevel;
  readonly durationNs: Nanoseconds;
  /** The part of the run that the summary covers; null if it covers all of it. */
  readonly excerpt: RunExcerpt | null;
  readonly counts: SummaryCounts;
  readonly ended: { readonly code: number | null; readonly signal: string | null } | null;
  /** Absent unless an event saved the trace. */
  readonly trigger?: Trigger;
  /** In a merged trace, when the run of the trigger began. */
  readonly triggeredRunStartNs?: Nanoseconds;
  readonly imported?: ImportOrigin;
  readonly isSimulated?: true;
  /** The counts do not include the messages between instances. */
  readonly hasInstances?: true;
  /** Only if several runs were merged. */
  readonly runs?: readonly RunEnding[];
  readonly threads: readonly ThreadSummary[];
  /** By running time, then waiting time, longest first. */
  readonly functions: readonly FunctionSummary[];
  readonly transports: readonly TransportSummary[];
  /** Longest first. */
  readonly stalls: readonly StallSummary[];
  /** Functions with tasks that were still pending at the end, most tasks first. */
  readonly neverSettled: readonly NeverSettled[];
  /** Null if no machine metrics were sampled. */
  readonly machine: MachineUse | null;
  readonly lost: number;
  readonly lostAtMost: number;
  readonly dropped: number;
  readonly gaps: readonly string[];
}

export interface SummaryCounts {
  readonly machines: number;
  readonly processes: number;
  readonly threads: number;
  readonly tasks: number;
  /** Only an imported trace has this. Its tasks are 0. */
  readonly spans?: number;
  readonly slices: number;
  readonly waits: number;
  readonly events: number;
  readonly messages: number;
  readonly records: number;
}

interface ThreadSummary {
  /** `server.ts ▸ main thread` */
  readonly name: string;
  readonly pid: number;
  readonly threadId: number;
  /** The time in callbacks, on a CPU or not. At level `watch`, it includes the calls without records. */
  readonly runningNs: Nanoseconds;
  /** The time in each state, as the timeline shows it. Absent for a run that was summed up without a trace. */
  readonly statesNs?: StateTimes;
  /** Within the excerpt. */
  readonly lifetimeNs: Nanoseconds;
  /** The lifetime without gaps. */
  readonly recordedNs: Nanoseconds;
  readonly exitCode: number | null;
}

export interface TransportSummary {
  readonly transport: Transport;
  readonly messages: number;
  /** Total of the known sizes; null if no size is known, as for message ports. */
  readonly bytes: number | null;
  /** Number of unmatched messages by reason; reasons that don't occur are omitted. */
  readonly unmatched: readonly { readonly reason: UnmatchedReason; readonly messages: number }[];
}

export interface StallSummary {
  readonly startNs: Nanoseconds;
  readonly durationNs: Nanoseconds;
  readonly thread: string;
  /** The task that ran; empty if unknown. */
  readonly task: string;
}

const maxStalls = 10;

/** O(lanes + messages + stalls + samples). */
export function summarize(totals: RunTotals): Summary {
  const { header } = totals;
  return {
    level: header.level,
    durationNs: header.durationNs,
    excerpt: header.excerpt,
    counts: countAll(totals),
    ended: header.ended,
    ...(totals.threads.some(({ node }) => node?.instances !== undefined) && { hasInstances: true }),
    ...(isSimulated(header) && { isSimulated: true }),
    ...(header.trigger === undefined ? {} : { trigger: header.trigger }),
    ...(header.trigger && header.merged && { triggeredRunStartNs: startOfTriggeredRun(header) }),
    ...(header.imported && { imported: header.imported }),
    ...(runsOf(totals).length > 1 && { runs: endingsOfRuns(header) }),
    threads: threadSummaries(totals),
    functions: functionSummaries(totals),
    transports: transportSummaries(totals),
    stalls: stallSummaries(totals),
    neverSettled: pendingFunctions(totals),
    machine: machineUse(totals),
    lost: header.lost,
    lostAtMost: header.lostAtMost,
    dropped: header.dropped,
    gaps: header.gaps,
  };
}

/** Like {@link summarize}, with the account of time. */
export function summarizeTrace(trace: Trace, totals: RunTotals = totalsOfTrace(trace)): Summary {
  const summary = summarize(totals);
  const statesOf = (thread: ThreadIndex): StateTimes => {
    const times = Object.entries(timeByState(trace, thread, 0, Infinity));
    return Object.fromEntries(times.map(([state, ns]) => [state, Math.round(ns)])) as StateTimes;
  };
  const threads = summary.threads.map((own, thread) => (runOf(trace, thread).imported ? own : { ...own, statesNs: statesOf(thread) }));
  return { ...summary, threads };
}

export function countAll({ lanes, threads, counts, messages, header }: RunTotals): SummaryCounts {
  const lanesOf = (kind: string): number => lanes.filter((lane) => lane.kind === kind).length;
  const { tasks, slices, waits, events, importedSpans } = counts;
  return {
    machines: lanesOf('machine'),
    processes: lanesOf('process'),
    threads: threads.length,
    ...(header.imported === undefined ? { tasks } : { tasks: 0, spans: importedSpans }),
    slices,
    waits,
    events,
    messages: messages.count,
    records: header.records,
  };
}

function threadSummaries(totals: RunTotals): readonly ThreadSummary[] {
  return totals.threads.map((thread, index) => ({
    name: threadName(totals, index),
    pid: thread.pid,
    threadId: thread.threadId,
    runningNs: totals.runningNs[index] + unrecordedTime(thread, runOf(totals, index).excerpt?.fromNs ?? 0, Infinity),
    lifetimeNs:
      (Number.isNaN(thread.endNs) ? runOf(totals, index).durationNs : thread.endNs) -
      Math.max(thread.startNs, runOf(totals, index).excerpt?.fromNs ?? thread.startNs),
    recordedNs: recordedTime(totals, [index]),
    exitCode: thread.exitCode,
  }));
}

function transportSummaries({ messages }: RunTotals): readonly TransportSummary[] {
  const rows = transports.map((transport) => ({
    transport,
    messages: 0,
    bytes: null as number | null,
    reasons: new Uint32Array(unmatchedReasons.length),
  }));
  for (let message = 0; message < messages.count; message++) {
    const row = rows[messages.transport[message]];
    row.messages++;
    const bytes = messages.bytes[message];
    if (bytes >= 0) row.bytes = (row.bytes ?? 0) + bytes;
    row.reasons[messages.reason[message]]++;
  }
  return rows
    .filter((row) => row.messages > 0)
    .map(({ transport, messages: count, bytes, reasons }) => ({
      transport,
      messages: count,
      bytes,
      unmatched: unmatchedReasons
        .map((reason, code) => ({ reason, messages: reasons[code] }))
        .filter((row) => row.reason !== 'none' && row.messages > 0),
    }));
}

function stallSummaries(totals: RunTotals): readonly StallSummary[] {
  return totals.stalls
    .map(({ thread, startNs, endNs, name }) => ({
      startNs,
      durationNs: endNs - startNs,
      thread: threadName(totals, thread),
      task: totals.strings[name],
    }))
    .sort((a, b) => b.durationNs - a.durationNs)
    .slice(0, maxStalls);
}
