// Arrivals: the events at which a thread receives a message, accepts a connection of a known client, or learns that another thread has ended.

import { eventCode } from '../../model/codes.ts';
import { createFingerSearch } from '../../model/columns/binarySearch.ts';
import type { EventIndex, SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import { boundOf } from '../../model/trace/timeBounds.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { endingCallsOf } from '../endedByParents.ts';
import { oncePerMatching } from '../oncePerTrace.ts';
import { type Point, pointOfEvent, pointOfTask, threadOfSlice } from './blocks.ts';

/** A block can receive any number of messages, and a path can visit it many times. */
const maxArrivals = 16;

/** Whether it starts the callback of a server, and its cause is the `connect` of the client. */
export function isAccept({ events }: Trace, event: EventIndex): boolean {
  return events.kind[event] === eventCode.wake && events.detail[event] !== 0;
}

/** Whether it is the grant of a Web Lock for which the request has waited. */
function isHandover({ events }: Trace, event: EventIndex): boolean {
  return events.kind[event] === eventCode.acquire && events.cause[event] >= 0;
}

/** The `terminate()` or `kill()` that has ended a thread. Its end then does not depend on its own last work. */
export function pointOfEndingCall(trace: Trace, thread: ThreadIndex): Point | null {
  const call = endingCallsOf(trace).get(thread);
  return call === undefined ? null : pointOfTask(trace, call.task, call.timeNs);
}

/** Like {@link pointOfEndingCall}, for the thread of a join. Null for other arrivals. */
export function endingCallBefore(trace: Trace, arrival: EventIndex): Point | null {
  const { kind, cause } = trace.events;
  return kind[arrival] === eventCode.join && cause[arrival] >= 0 ? pointOfEndingCall(trace, threadOfEvent(trace, cause[arrival])) : null;
}

/** Where an arrival comes from. If the send was not measured, the time until the arrival stays with the sender's code. */
export function originOf(trace: Trace, arrival: EventIndex): Point | null {
  const cause = trace.events.cause[arrival];
  const point = endingCallBefore(trace, arrival) ?? pointOfEvent(trace, cause);
  return point !== null && boundOf(trace, cause) === 'earliest' ? { ...point, atNs: trace.events.timeNs.at(arrival) } : point;
}

const countArrivals = createFingerSearch();

const arrivalsByThread = oncePerMatching((trace) => {
  const arrivals = trace.threads.map((): EventIndex[] => []);
  for (const { first, end, thread } of trace.events.ranges) addArrivals(trace, first, end, arrivals[thread]);
  return arrivals;
});

/** It visits every event of a trace, so it looks at the kind before it calls anything. */
function addArrivals(trace: Trace, first: EventIndex, end: EventIndex, arrivals: EventIndex[]): void {
  const { receive, join, wake, acquire } = eventCode;
  const kinds = trace.events.kind;
  for (let event = first; event < end; event++) {
    const kind = kinds[event];
    if (kind === receive || kind === join) arrivals.push(event);
    else if (kind === wake && isAccept(trace, event)) arrivals.push(event);
    else if (kind === acquire && isHandover(trace, event)) arrivals.push(event);
  }
}

/** The last arrivals in a block before `toNs`, in order of time. */
export function arrivalsIn(trace: Trace, block: SliceIndex, toNs: Nanoseconds = trace.slices.endNs.at(block)): readonly EventIndex[] {
  const startNs = trace.slices.startNs.at(block);
  const own = arrivalsByThread(trace)[threadOfSlice(trace, block)];
  if (own.length === 0) return own;
  const countUntil = (atNs: Nanoseconds): number => countArrivals(own.length, (at) => trace.events.timeNs.at(own[at]) < atNs);
  const end = countUntil(Math.max(toNs, startNs + 1));
  return own.slice(Math.max(countUntil(startNs), end - maxArrivals), end);
}
