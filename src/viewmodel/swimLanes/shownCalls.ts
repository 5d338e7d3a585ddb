// Chooses the calls of the user's code that get a swim-lane.

import { timeByState } from '../../analysis/account/threadStates.ts';
import { blockOf, nextInBlock } from '../../analysis/blocks/blocks.ts';
import { driverOf } from '../../analysis/drivers.ts';
import { byThread, observationsOf } from '../../analysis/observations.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { endOfLoading } from '../../analysis/time/threadWork.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { callbackCodes, eventCode, functionCodes, taskCode, timerCodes } from '../../model/codes.ts';
import { defaultThresholds } from '../../model/contract/launch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { slicesOf, taskEnd, waitsOf } from '../../model/trace/taskHistory.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { stoppedCallsOf } from './stoppedCalls.ts';

/** The calls of these lanes that overlap a range, with top-level code, in the order of their starts. */
export function findCalls({ trace, groups, isUserLane }: TraceIndex, lanes: Iterable<LaneIndex>, range: TimeRange): TaskIndex[] {
  const overlaps = (task: TaskIndex): boolean => startOfCall(trace, task) <= range.toNs && taskEnd(trace, task) >= range.fromNs;
  return [...lanes]
    .flatMap((lane) => (isUserLane[lane] === 1 ? Array.from(groups.get(lane)?.tasks ?? []) : []))
    .filter((task) => trace.tasks.lastSlice[task] >= 0 && overlaps(task))
    .sort(byStart(trace));
}

/** The ends of arrows, and the calls that say something of their own, in the order of their starts. No thread loses all its calls. */
export function chooseCalls(trace: Trace, found: readonly TaskIndex[], ends: readonly TaskIndex[]): readonly TaskIndex[] {
  const { thread } = trace.tasks;
  const chosen = new Set([...ends, ...found.filter((call) => stoppedCallsOf(trace).has(call) || !isImplied(trace, call))]);
  const threads = new Set(Array.from(chosen, (call) => thread[call]));
  return [...chosen, ...found.filter((call) => !threads.has(thread[call]))].sort(byStart(trace));
}

export function byStart(trace: Trace): (a: TaskIndex, b: TaskIndex) => number {
  return (a, b) => startOfCall(trace, a) - startOfCall(trace, b) || a - b;
}

/** A timer starts when it is set, and any other callback when it is called. */
export function startOfCall(trace: Trace, task: TaskIndex): Nanoseconds {
  const { tasks, slices } = trace;
  if (tasks.kind[task] === taskCode.root) return startedNsOf(trace)[tasks.thread[task]];
  return functionCodes.has(tasks.kind[task]) || timerCodes.has(tasks.kind[task])
    ? tasks.createdNs.at(task)
    : slices.startNs.at(slicesOf(trace, task)[0]);
}

/**
 * Whether the other lanes already say all about a call that sends and receives nothing. That holds for the timer of a sleep, which is
 * the wait of its caller, for the callbacks of a scheduler of generators, and for top-level code that only declares functions and calls one.
 */
function isImplied(trace: Trace, task: TaskIndex): boolean {
  const { tasks, waits } = trace;
  const own = waitsOf(trace, task);
  const { role, callback } = factsAt(trace, tasks.source[task]);
  if (tasks.kind[task] === taskCode.root)
    return (own.length === 0 || (own.length === 1 && isUserCall(trace, waits.awaited[own[0]]))) && !computes(trace, task);
  if (tasks.kind[task] !== taskCode.timer && tasks.kind[task] !== taskCode.immediate) return false;
  const loops = schedulerLoopsOf(trace);
  if (loops.has(tasks.source[task]) || loops.has(tasks.source[tasks.parent[task]])) return !computes(trace, task);
  const woken = wokenByOf(trace).get(task);
  // No lane shows the wait of a `then`.
  if (woken !== undefined && !functionCodes.has(tasks.kind[woken]) && isUserCall(trace, woken)) return false;
  return role === 'pause' || (callback === undefined && woken !== undefined && !computes(trace, task));
}

/** The sites of the callbacks in which the user's scheduler resumes generators. */
const schedulerLoopsOf = oncePerTrace((trace): ReadonlySet<number> => {
  const { slices, tasks } = trace;
  const sites = new Set<number>();
  for (let slice = 0; slice < slices.count; slice++) {
    const isResumed = tasks.kind[slices.task[slice]] === taskCode.generator && driverOf(trace, slices.task[slice]) === 'scheduler';
    const callback = isResumed ? slices.task[blockOf(trace, slice)] : -1;
    if (callbackCodes.has(tasks.kind[callback]) && tasks.source[callback] !== 0) sites.add(tasks.source[callback]);
  }
  return sites;
});

/** By task: one whose wait it has ended. */
const wokenByOf = oncePerTrace(
  ({ waits, events }) => new Map(Array.from({ length: waits.count }, (_, at) => [events.task[waits.wokenBy[at]], waits.task[at]])),
);

/** Whether its own code, without the calls that it starts, has held its thread for as long as a stall. */
function computes(trace: Trace, task: TaskIndex): boolean {
  const { startNs, endNs, depth } = trace.slices;
  const heldNs = (slice: number): Nanoseconds => {
    const times = timeByState(trace, trace.tasks.thread[task], Math.max(startNs.at(slice), startOfCall(trace, task)), endNs.at(slice));
    return times.running + times.blocked + times.offCpu;
  };
  let ns = 0;
  for (const slice of slicesOf(trace, task)) {
    ns += heldNs(slice);
    for (let inner = nextInBlock(trace, slice); inner >= 0; inner = nextInBlock(trace, inner))
      if (depth[inner] === depth[slice] + 1) ns -= heldNs(inner);
  }
  return ns >= defaultThresholds.stallNs;
}

/**
 * By thread: until when it has only started and loaded modules. The first statement has no record, so this can be too early. The loader of
 * ES modules settles a promise when it has compiled the last import, and runs modules only after that.
 */
export const startedNsOf: (trace: Trace) => readonly Nanoseconds[] = oncePerTrace((trace) => {
  const { kind, timeNs } = trace.events;
  const facts = byThread(trace, observationsOf(trace, 'importsRead'));
  return trace.threads.map((own, thread: ThreadIndex) => {
    const nextEventNs = (afterNs: Nanoseconds, isWanted: (code: number) => boolean): Nanoseconds => {
      for (let seq = 1; seq <= own.eventCount; seq++)
        if (timeNs.at(eventAt(own, seq)) > afterNs && isWanted(kind[eventAt(own, seq)])) return timeNs.at(eventAt(own, seq));
      return afterNs;
    };
    const imports = facts.get(thread)?.[0];
    const fromNs = imports === undefined ? own.startNs : nextEventNs(imports.atNs, () => true);
    return endOfLoading(
      trace,
      thread,
      fromNs,
      nextEventNs(fromNs, (code) => code !== eventCode.settle),
    );
  });
});
