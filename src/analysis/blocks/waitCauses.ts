// Finds out why a task waited: the chain of events and tasks that made it ready, from the latest to the earliest.

import { eventCode, taskCode, transportCode } from '../../model/codes.ts';
import { transportTraits } from '../../model/kinds/transports.ts';
import type { EventIndex, SourceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { lastWaitEndedBy } from '../../model/trace/taskHistory.ts';
import { adjacentEvent, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { transports } from '../../model/vocabulary.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { arrivalsIn } from './arrivals.ts';
import { actorOf, type Point, pointOfEvent } from './blocks.ts';

export type CauseHop =
  /**
   * An event that caused the previous hop: a settle, send, spawn, exit or create. Its time is never later than that of its effect, although
   * the clocks of two threads may differ.
   */
  | {
      readonly kind: 'event';
      readonly event: EventIndex;
      readonly task: TaskIndex;
      readonly source: SourceIndex;
      readonly timeNs: Nanoseconds;
      readonly otherThread: boolean;
    }
  /** A wait of the task that performed the previous hop's event. It explains this part of the time. */
  | {
      readonly kind: 'wait';
      readonly wait: WaitIndex;
      readonly task: TaskIndex;
      readonly source: SourceIndex;
      readonly timeNs: Nanoseconds;
      readonly durationNs: Nanoseconds;
    };

/** Maximum length of a chain. Longer chains are not readable. */
const maxHops = 64;

/** The search for the message that started a slice gives up after so many events of other tasks in a row. */
const maxForeignEvents = 10_000;
/** That search keeps its result for one in so many events. */
const keptInterval = 32;

/**
 * The causes of a wait, latest first. The chain ends at the first cause that precedes the wait or is unknown. Empty if the
 * waker is unknown. `first` can be another cause than the waker, such as a member of `Promise.all`. O(hops × log waits of a task).
 */
export function findWaitCauses(
  trace: Trace,
  wait: WaitIndex,
  maxLength: number = maxHops,
  first: EventIndex = trace.waits.wokenBy[wait],
  isLast?: (event: EventIndex) => boolean,
): readonly CauseHop[] {
  const { waits, events } = trace;
  const startNs = waits.startNs.at(wait);
  const hops: CauseHop[] = [];
  let event = first;
  let thread = threadOfEvent(trace, Math.max(0, event));
  let timeNs = Number.isNaN(waits.endNs.at(wait)) ? Number.POSITIVE_INFINITY : waits.endNs.at(wait);
  while (event >= 0 && hops.length < maxLength) {
    const here = threadOfEvent(trace, event);
    const task = events.task[event];
    timeNs = Math.min(timeNs, events.timeNs.at(event));
    hops.push({ kind: 'event', event, task, source: events.source[event], timeNs, otherThread: here !== thread });
    thread = here;
    if (events.timeNs.at(event) < startNs || isLast?.(event)) break;
    const cause = events.cause[event];
    if (cause >= 0) {
      event = cause;
      continue;
    }
    const actor = actorOf(trace, event);
    const received = Math.max(receivedBefore(trace, event, actor), receivedAround(trace, event, actor));
    if (received >= 0) {
      event = received;
      continue;
    }
    const before = actor < 0 ? -1 : lastWaitEndedBy(trace, actor, events.timeNs.at(event));
    if (before < 0 || before === wait || waits.endNs.at(before) <= startNs) break;
    const durationNs = waits.endNs.at(before) - waits.startNs.at(before);
    hops.push({ kind: 'wait', wait: before, task: actor, source: waits.source[before], timeNs: waits.startNs.at(before), durationNs });
    event = waits.wokenBy[before];
  }
  return hops;
}

/** A pool runs the `AsyncResource` of a job inside of the callback that has received its result from a worker. −1 for other tasks. */
function receivedAround(trace: Trace, event: EventIndex, actor: TaskIndex): EventIndex {
  const point = trace.tasks.kind[actor] === taskCode.io ? pointOfEvent(trace, event) : null;
  return point === null || trace.slices.task[point.block] === actor ? -1 : lastPostIn(trace, point);
}

/** The last message that a block has received from a port up to this point; −1 if there is none. */
function lastPostIn(trace: Trace, { block, atNs }: Point): EventIndex {
  const arrival = arrivalsIn(trace, block, atNs).at(-1) ?? -1;
  const { kind, detail } = trace.events;
  return kind[arrival] === eventCode.receive && transportTraits[transports[detail[arrival]]].matching === 'ports' ? arrival : -1;
}

/** By some of the events that searches have passed: the result from there. One callback can settle thousands of promises. */
const knownReceives = oncePerTrace(() => new Map<EventIndex, EventIndex>());

/**
 * The last message that `actor` received in the slice in which `event` occurred, because that message made the task run. −1 if
 * there is none. O(events of the slice) for all its events together, plus up to {@link maxForeignEvents} for each.
 */
function receivedBefore(trace: Trace, event: EventIndex, actor: number): EventIndex {
  const { events } = trace;
  if (actor < 0) return -1;
  const known = knownReceives(trace);
  const passed: EventIndex[] = [];
  let found: EventIndex | undefined;
  let foreign = 0;
  let sinceKept = 0;
  for (let at = adjacentEvent(trace, event, -1); found === undefined; at = adjacentEvent(trace, at, -1), sinceKept++) {
    if (at < 0 || foreign === maxForeignEvents) found = -1;
    else if (events.task[at] === actor && events.kind[at] === eventCode.receive) found = at;
    else if (events.task[at] === actor && events.kind[at] === eventCode.wake) found = -1;
    else if (actorOf(trace, at) !== actor) foreign++;
    else {
      found = known.get(at);
      foreign = 0;
      if (sinceKept < keptInterval) continue;
      passed.push(at);
      sinceKept = 0;
    }
  }
  for (const each of passed) known.set(each, found);
  return found;
}

/**
 * The event that users recognize as the waker: the nearest event in the chain that belongs to a function, a timer or an I/O
 * callback, or the abort that caused it. Skips internal promises in between. −1 if unknown. O(hops).
 */
export function wakerOf(trace: Trace, wait: WaitIndex): EventIndex {
  let event = trace.waits.wokenBy[wait];
  for (let hops = 0; event >= 0 && hops < maxHops; hops++) {
    const task = trace.events.task[event];
    const cause = trace.events.cause[event];
    if (task >= 0 && !isInternalStep(trace, event, task) && !isAtomicsWake(trace, event))
      return cause >= 0 && trace.events.kind[cause] === eventCode.abort ? cause : event;
    if (cause < 0) return -1;
    event = cause;
  }
  return -1;
}

/** Whether the event is the end of an `Atomics.wait`. It belongs to the task that slept; the waker is its cause. */
function isAtomicsWake({ events }: Trace, event: EventIndex): boolean {
  return events.kind[event] === eventCode.receive && events.detail[event] === transportCode.atomics;
}

/**
 * Whether the event only passes on a result: the settle of a reaction's own promise, the start of its wait for a promise that it
 * returned, or any event of a reaction without a location in user code.
 */
function isInternalStep(trace: Trace, event: EventIndex, task: TaskIndex): boolean {
  const { kind, source, settleEvent } = trace.tasks;
  if (kind[task] !== taskCode.promise) return false;
  return source[task] === 0 || settleEvent[task] === event || trace.events.kind[event] === eventCode.block;
}
