// The run and the machine of a thread, in a trace that may join several.

import { countBefore } from '../columns/binarySearch.ts';
import type { ProcessDescription } from '../stored/machine.ts';
import { clockErrorAt } from '../stored/merged.ts';
import type { Nanoseconds } from '../units.ts';
import type { EventIndex, LaneIndex, ThreadIndex } from './indexes.ts';
import { threadOfEvent } from './threadEvents.ts';
import type { MergedHeader, Trace, TraceHeader } from './trace.ts';

type Run = MergedHeader['runs'][number];
type Headed = Pick<Trace, 'header'>;

/** An ordinary trace has one. */
export function runsOf({ header }: Headed): readonly Run[] {
  return header.merged?.runs ?? [{ machine: 0, firstThread: 0, startNs: 0, header }];
}

/** Whether the trace, or a run that it joins, is from another tool. */
export function hasImported(trace: Headed): boolean {
  return runsOf(trace).some(({ header }) => header.imported !== undefined);
}

function findRun({ runs }: MergedHeader, thread: ThreadIndex): Run {
  return runs[Math.max(0, countBefore(runs.length, (at) => runs[at]!.firstThread <= thread) - 1)]!;
}

/** Says how the program of a thread ended, and describes its machine and its processes. Pids are unique only in a run. O(log runs). */
export function runOf({ header }: Headed, thread: ThreadIndex): TraceHeader {
  return header.merged === undefined ? header : findRun(header.merged, thread).header;
}

/** Whether the trace has the end of a run, or its present. */
export function isUpToEnd({ ended, isRunning }: TraceHeader): boolean {
  return ended !== null || isRunning === true;
}

/** The main thread of the program that the thread belongs to. */
export function programThreadOf({ header }: Headed, thread: ThreadIndex): ThreadIndex {
  return header.merged === undefined ? 0 : findRun(header.merged, thread).firstThread;
}

/** When the run of a thread began. */
export function runStartOf({ header }: Headed, thread: ThreadIndex): Nanoseconds {
  return header.merged === undefined ? 0 : findRun(header.merged, thread).startNs;
}

/** The header and the threads of the run that a thread belongs to. O(threads of the run) in a merged trace. */
export function partOfRun(trace: Pick<Trace, 'header' | 'threads'>, thread: ThreadIndex): Pick<Trace, 'header' | 'threads'> {
  const { merged } = trace.header;
  if (merged === undefined) return trace;
  const run = findRun(merged, thread);
  const next = merged.runs[countBefore(merged.runs.length, (at) => merged.runs[at]!.firstThread <= thread)];
  return { header: run.header, threads: trace.threads.slice(run.firstThread, next?.firstThread) };
}

/** The main thread of each run that has threads. */
export function programThreadsOf(trace: Pick<Trace, 'header' | 'threads'>): readonly ThreadIndex[] {
  return [...new Set(runsOf(trace).map(({ firstThread }) => firstThread))].filter((thread) => thread < trace.threads.length);
}

/** The start of a thread's run, or of the part of it that the trace has. */
export function loadedFrom(trace: Headed, thread: ThreadIndex): Nanoseconds {
  return Math.max(runStartOf(trace, thread), runOf(trace, thread).excerpt?.fromNs ?? 0);
}

/** The time from the start of a thread's run to its end in this trace. */
export function runLengthOf(trace: Headed, thread: ThreadIndex): Nanoseconds {
  return runOf(trace, thread).durationNs - runStartOf(trace, thread);
}

/** The main thread of the run whose ending is that of the trace. */
export function threadOfEnding({ header: { merged, ended } }: Headed): ThreadIndex {
  return merged?.runs.find(({ header }) => header.ended === ended)?.firstThread ?? 0;
}

/** When the run began whose trigger is that of the trace. */
export function startOfTriggeredRun({ merged, trigger }: TraceHeader): Nanoseconds {
  return merged?.runs.find(({ header }) => header.trigger?.atNs === trigger?.atNs)?.startNs ?? 0;
}

/** The index of its machine in a merged trace; otherwise 0. */
export function machineOf({ header }: Headed, thread: ThreadIndex): number {
  return header.merged === undefined ? 0 : findRun(header.merged, thread).machine;
}

/** Empty unless the trace has several machines. */
export function machineNameOf(trace: Headed, thread: ThreadIndex): string {
  const machines = trace.header.merged?.machines ?? [];
  return machines.length > 1 ? machines[machineOf(trace, thread)]!.name : '';
}

/** Identifies the process of a thread, which its pid does not. */
export function processLaneOf({ lanes, threads }: Pick<Trace, 'lanes' | 'threads'>, thread: ThreadIndex): LaneIndex {
  return lanes[threads[thread]!.lane]!.parent;
}

export function describeProcess(trace: Pick<Trace, 'header' | 'threads'>, thread: ThreadIndex): ProcessDescription | undefined {
  return runOf(trace, thread).processes.findLast(({ pid }) => pid === trace.threads[thread]!.pid);
}

/** Like {@link runOf}, for any lane. Of a machine with several runs, the first. O(threads) in a merged trace. */
export function runOfLane(trace: Pick<Trace, 'header' | 'lanes' | 'threads'>, lane: LaneIndex): TraceHeader {
  const { header, lanes, threads } = trace;
  if (header.merged === undefined) return header;
  if (lanes[lane]!.thread >= 0) return runOf(trace, lanes[lane]!.thread);
  let top = lane;
  while (lanes[top]!.kind !== 'process' && lanes[top]!.parent >= 0) top = lanes[top]!.parent;
  const thread = threads.findIndex((_, each) => processLaneOf(trace, each) === top);
  if (thread >= 0) return runOf(trace, thread);
  const { machines, runs } = header.merged;
  return runs.find(({ machine }) => [top, lanes[top]!.parent].includes(machines[machine]!.lane))?.header ?? header;
}

/** By how much the time between two moments on different machines can be wrong. 0 on one machine; infinite if no message ties their clocks. */
function uncertaintyBetween(trace: Headed, ...moments: readonly [Moment, Moment]): Nanoseconds {
  const [a, b] = moments.map(({ thread }) => trace.header.merged?.machines[machineOf(trace, thread)]);
  if (a === undefined || b === undefined || a === b) return 0;
  return a.anchor === b.anchor ? clockErrorAt(a, moments[0].timeNs) + clockErrorAt(b, moments[1].timeNs) : Number.POSITIVE_INFINITY;
}

/** Like {@link uncertaintyBetween}; 0 if one of the events is unknown. */
export function uncertaintyOfEvents(trace: Trace, a: EventIndex, b: EventIndex): Nanoseconds {
  if (trace.header.merged === undefined || a < 0 || b < 0) return 0;
  const momentOf = (event: EventIndex): Moment => ({ thread: threadOfEvent(trace, event), timeNs: trace.events.timeNs.at(event) });
  return uncertaintyBetween(trace, momentOf(a), momentOf(b));
}

interface Moment {
  readonly thread: ThreadIndex;
  readonly timeNs: Nanoseconds;
}

export interface RunEnding extends Pick<TraceHeader, 'command' | 'ended' | 'isRunning' | 'imported'> {
  readonly machine: string;
}

/** Empty unless the trace is merged. */
export function endingsOfRuns({ merged }: TraceHeader): readonly RunEnding[] {
  return (merged?.runs ?? []).map(({ machine, header: { command, ended, isRunning, imported } }) => ({
    machine: merged!.machines[machine]!.name,
    command,
    ended,
    ...(isRunning && { isRunning }),
    ...(imported && { imported }),
  }));
}
