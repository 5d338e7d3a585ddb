// What lies next to a request in time: events, calls and other requests. No record connects them.

import type { EventIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { adjacentEvent, countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskCodesOf } from '../../model/vocabulary.ts';

const functionCodes = taskCodesOf('function');
const maxSearchedEvents = 500;

export function isCall({ tasks }: Trace, task: TaskIndex): boolean {
  return functionCodes.has(tasks.kind[task]);
}

/** `first` and a limited number of the next or previous events of its thread. */
export function eventsFrom(trace: Trace, first: EventIndex, step: 1 | -1): readonly EventIndex[] {
  const found: EventIndex[] = [];
  for (let event = first; event >= 0 && found.length < maxSearchedEvents; event = adjacentEvent(trace, event, step)) found.push(event);
  return found;
}

/** The last event up to the end of the request. */
export function eventAtEnd(trace: Trace, request: SpanIndex): EventIndex {
  const thread = trace.threads[trace.spans.thread[request]];
  return eventAt(thread, countEventsBefore(trace, thread, trace.spans.endNs.at(request) + 1));
}
