// What lies next to a request in time: events, calls and other requests. No record connects them.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { EventIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { adjacentEvent, countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskCodesOf, taskKinds } from '../../model/vocabulary.ts';
import { spansByThread } from '../time/spansByThread.ts';

const functionCodes = taskCodesOf('function');
const maxSearchedEvents = 500;

export const activitiesOf: ReturnType<typeof spansByThread> = spansByThread('test', 'request');

export function isCall({ tasks }: Trace, task: TaskIndex): boolean {
  return functionCodes.has(tasks.kind[task]);
}

/** The last test or request that started before the task, if it was still open and no async function has called the task; else −1. */
export function activityAtCreation(trace: Trace, task: TaskIndex): SpanIndex {
  const { tasks, spans } = trace;
  const [activities, createdNs] = [activitiesOf(trace)[tasks.thread[task]], tasks.createdNs.at(task)];
  const span = activities[countBefore(activities.length, (at) => spans.startNs.at(activities[at]) <= createdNs) - 1] ?? -1;
  return span < 0 || spans.endNs.at(span) < createdNs || taskKinds[tasks.kind[tasks.parent[task]]] === 'async function' ? -1 : span;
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
