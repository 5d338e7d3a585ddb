// Finds the status of the HTTP response that an event sends or receives.

import type { EventIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const statuses = oncePerTrace(({ messages: { count, status, send, receive } }) => {
  const byEvent = new Map<EventIndex, number>();
  for (let at = 0; at < count; at++) if (status[at] > 0) byEvent.set(send[at], status[at]).set(receive[at], status[at]);
  return byEvent;
});

/** 0 for any other event. O(messages) once per trace, then O(1). */
export function statusOfEvent(trace: Trace, event: EventIndex): number {
  return statuses(trace).get(event) ?? 0;
}
