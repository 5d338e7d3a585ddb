// Finds timeouts that delayed the end of a process, and then had no visible effect.

import { taskCode } from '../../../model/codes.ts';
import type { EventIndex, TaskIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { aggregateModes, codeOf, eventKinds, outcomes, taskKinds } from '../../../model/vocabulary.ts';
import { handlesOpenDuring, type OpenHandle } from '../../handles/openHandles.ts';
import { testEndsOf } from '../../handles/testEnds.ts';

export interface Lingering {
  readonly timer: TaskIndex;
  readonly handle: OpenHandle;
  readonly durationNs: Nanoseconds;
  /** Whether it outlived the tests, or lost a race. Other callbacks may have a purpose that the trace does not show. */
  readonly isForgotten: boolean;
}

const minDurationNs = 900e6;
const maxSearchedEvents = 50_000;
const race = codeOf(aggregateModes, 'race');

export function findLingering(trace: Trace): readonly Lingering[] {
  return trace.threads.flatMap(({ threadId, isFinished, complete }, thread) =>
    threadId === 0 && isFinished && complete ? (lingeringIn(trace, thread) ?? []) : [],
  );
}

function lingeringIn(trace: Trace, thread: ThreadIndex): Lingering | null {
  const { events, tasks } = trace;
  const testsEndNs = testEndsOf(trace).get(thread);
  const fired = findLast(
    trace,
    thread,
    (event) => eventKinds[events.kind[event]] === 'wake' && tasks.kind[events.task[event]] === taskCode.timer,
  );
  // Test runners print their reports when the process is about to exit.
  const work = findLast(trace, thread, (event) =>
    testsEndNs === undefined ? isWork(trace, event) : events.timeNs.at(event) <= testsEndNs || isInFunction(trace, event),
  );
  if (fired < 0 || work < 0) return null;
  const timer = events.task[fired];
  const doneNs = events.timeNs.at(work);
  const durationNs = events.timeNs.at(fired) - doneNs;
  if (durationNs < minDurationNs || tasks.createdNs.at(timer) > doneNs) return null;
  if (ranBetween(trace, thread, doneNs, doneNs + durationNs) > durationNs / 2) return null;
  const open = handlesOpenDuring(trace, thread, doneNs + durationNs / 2, doneNs + durationNs / 2);
  const own = sourceLocation(trace, tasks.source[timer]);
  const handle = open.find(({ location }) => (own === null ? open.length === 1 : location.file === own.file && location.line === own.line));
  if (handle === undefined || open.some(({ kind }) => kind !== 'timeout')) return null;
  return { timer, handle, durationNs, isForgotten: testsEndNs !== undefined || hasLostRace(trace, timer) };
}

/** A callback that only computes is work too, although it has no events. On a busy machine, it may have no stall either. */
function ranBetween({ slices, tasks }: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  let totalNs = 0;
  for (let slice = 0; slice < slices.count; slice++)
    if (slices.depth[slice] === 0 && tasks.thread[slices.task[slice]] === thread)
      totalNs += Math.max(0, Math.min(toNs, slices.endNs.at(slice)) - Math.max(fromNs, slices.startNs.at(slice)));
  return totalNs;
}

/** −1 if there is none near the end of the thread. */
function findLast({ threads }: Trace, thread: ThreadIndex, matches: (event: EventIndex) => boolean): EventIndex {
  let searched = 0;
  for (const { first, end } of threads[thread].eventRanges.toReversed())
    for (let event = end - 1; event >= first && searched++ < maxSearchedEvents; event--) if (matches(event)) return event;
  return -1;
}

/** Anything but timers that fire, and the promises that they settle. */
function isWork(trace: Trace, event: EventIndex): boolean {
  const { events, tasks } = trace;
  const kind = eventKinds[events.kind[event]];
  if (kind === 'exit' || kind === 'abort') return false;
  if (kind !== 'wake' && kind !== 'settle' && kind !== 'create' && kind !== 'block') return true;
  const taskKind = taskKinds[tasks.kind[events.task[event]]];
  return taskKind === 'async function' ? kind === 'block' || isInFunction(trace, event) : taskKind !== 'timer' && taskKind !== 'promise';
}

/** Not for a function that sleeps and then throws, which is a way to write a timeout. */
function isInFunction({ events, tasks }: Trace, event: EventIndex): boolean {
  const task = events.task[event];
  if (taskKinds[tasks.kind[task]] !== 'async function') return false;
  return outcomes[tasks.outcome[task]] !== 'rejected' || tasks.lastWait[task] < 0;
}

function hasLostRace({ aggregates, events }: Trace, timer: TaskIndex): boolean {
  const { count, mode, firstMember, memberSettle } = aggregates;
  for (let row = count - 1; row >= Math.max(0, count - maxSearchedEvents); row--)
    for (let member = firstMember[row]; mode[row] === race && member < firstMember[row + 1]; member++)
      if (events.task[memberSettle[member]] === timer) return true;
  return false;
}
