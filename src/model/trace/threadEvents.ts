// The order of events within their threads. All functions take O(log ranges).

import { eventCode, markCode } from '../codes.ts';
import { countBefore } from '../columns/binarySearch.ts';
import type { Nanoseconds } from '../units.ts';
import type { EventIndex, ThreadIndex } from './indexes.ts';
import type { EventRange, Thread, Trace } from './trace.ts';

export function threadOfEvent(trace: Trace, event: EventIndex): ThreadIndex {
  return rangeOf(trace, event).thread;
}

/** The position of an event in its thread, starting at 1. */
export function sequenceOfEvent(trace: Trace, event: EventIndex): number {
  const { first, before } = rangeOf(trace, event);
  return before + event - first + 1;
}

/** The inverse of {@link sequenceOfEvent}; −1 if the thread has no such event. */
export function eventAt({ eventRanges, eventCount }: Thread, sequence: number): EventIndex {
  if (sequence < 1 || sequence > eventCount) return -1;
  const { first, before } = eventRanges[countBefore(eventRanges.length, (at) => eventRanges[at]!.before < sequence) - 1]!;
  return first + sequence - before - 1;
}

/** The next or previous event of the same thread; −1 if there is none. */
export function adjacentEvent(trace: Trace, event: EventIndex, step: 1 | -1): EventIndex {
  const { first, end, thread } = rangeOf(trace, event);
  if (event + step >= first && event + step < end) return event + step;
  return eventAt(trace.threads[thread]!, sequenceOfEvent(trace, event) + step);
}

/** The number of the thread's events before a time. O(log events × log ranges). */
export function countEventsBefore({ events }: Trace, thread: Thread, timeNs: Nanoseconds): number {
  return countBefore(thread.eventCount, (at) => events.timeNs.at(eventAt(thread, at + 1)) < timeNs);
}

/** Visits the events of a thread in order. O(events of the thread). */
export function visitEvents({ eventRanges }: Thread, visit: (event: EventIndex) => void): void {
  for (const { first, end } of eventRanges) for (let event = first; event < end; event++) visit(event);
}

/** Whether it only notes that code has passed a value on, under `--instances`, or through shared memory. That is no effect of the program. */
export function isDeparture({ events }: Trace, event: EventIndex): boolean {
  const mark = events.kind[event] === eventCode.mark ? events.detail[event] : -1;
  return mark === markCode.memoryStep || (mark === markCode.nodeStep && events.name[event] === 0);
}

function rangeOf({ events: { ranges } }: Trace, event: EventIndex): EventRange {
  return ranges[countBefore(ranges.length, (at) => ranges[at]!.end <= event)]!;
}
