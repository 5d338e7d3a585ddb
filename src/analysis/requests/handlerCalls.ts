// Finds the calls that led to the response of a slow request at level `watch`, backwards from its end.
// See docs/decisions/0034-level-watch.md.

import type { EventIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { eventKinds, spanKinds } from '../../model/vocabulary.ts';
import { isThrottled } from '../coverage.ts';
import { eventAtEnd, eventsFrom, isCall } from './adjacentWork.ts';
import { excludesChance, spanningCall } from './spanningCall.ts';
import { statusOfEvent } from './statusOfEvent.ts';
import { activitiesOf } from './taskActivities.ts';

/** The part of a call that came before the response. */
export interface HandlerCall {
  readonly task: TaskIndex;
  readonly untilNs: Nanoseconds;
  readonly mayBeChance?: boolean;
}

/** Code without records, such as a framework, may take this long between two steps: a time, or a part of the request. */
const maxBreak = { ns: 10e6, part: 1 / 10 };
const maxCalls = 32;

/** Of an answered request: the last call first, then its callers and the hooks that ran before them. Empty if none fits. O(spans). */
export function handlerCalls(trace: Trace, request: SpanIndex): readonly HandlerCall[] {
  if (!isThrottled(trace, request)) return adjacentCalls(trace, request);
  const task = spanningCall(trace, request);
  return task < 0 ? [] : [{ task, untilNs: trace.spans.endNs.at(request), mayBeChance: !excludesChance(trace, request, task) }];
}

/** Empty unless the last call has sent the response, or the first one began with the request. */
function adjacentCalls(trace: Trace, request: SpanIndex): readonly HandlerCall[] {
  const { tasks, events, spans } = trace;
  const last = lastEventOfRequest(trace, request);
  if (last < 0) return [];
  const startNs = spans.startNs.at(request);
  const isOwn = (task: TaskIndex): boolean => isCall(trace, task) && tasks.createdNs.at(task) >= startNs;
  const calls: HandlerCall[] = [];
  for (let call = { task: events.task[last], untilNs: events.timeNs.at(last) }; isOwn(call.task) && calls.length < maxCalls; ) {
    calls.push(call);
    const untilNs = tasks.createdNs.at(call.task);
    if (isOwn(tasks.parent[call.task])) {
      call = { task: tasks.parent[call.task], untilNs };
      continue;
    }
    const create = tasks.createEvent[call.task];
    const before = create < 0 ? -1 : findWorkUpTo(trace, adjacentEvent(trace, create, -1), startNs);
    if (before < 0) break;
    const beforeNs = Math.max(startNs, events.timeNs.at(before));
    if (!followsDirectly(trace, request, beforeNs, untilNs)) break;
    if (events.timeNs.at(before) <= startNs) return calls;
    if (eventKinds[events.kind[before]] !== 'settle') break;
    call = { task: events.task[before], untilNs: beforeNs };
  }
  return hasSentResponse(trace, request, last) ? calls.slice(0, countCallers(trace, calls)) : [];
}

/** The last event of an async function, if the end of the request followed it directly; otherwise −1. O(spans). */
export function lastEventOfRequest(trace: Trace, request: SpanIndex): EventIndex {
  const { events, spans } = trace;
  const [startNs, endNs] = [spans.startNs.at(request), spans.endNs.at(request)];
  const last = findWorkUpTo(trace, eventAtEnd(trace, request), startNs);
  if (last < 0 || events.timeNs.at(last) <= startNs || eventKinds[events.kind[last]] === 'receive') return -1;
  return followsDirectly(trace, request, events.timeNs.at(last), endNs) ? last : -1;
}

/** Searches backwards for a receive, an event of an async function, or any event up to `sinceNs`. −1 if there is none nearby. */
function findWorkUpTo(trace: Trace, last: EventIndex, sinceNs: Nanoseconds): EventIndex {
  const { kind, task, timeNs } = trace.events;
  const isWork = (event: EventIndex): boolean => eventKinds[kind[event]] === 'receive' || isCall(trace, task[event]);
  return eventsFrom(trace, last, -1).find((event) => isWork(event) || timeNs.at(event) <= sinceNs) ?? -1;
}

/** Whether the interval is short, and no other request starts or ends in it. */
function followsDirectly(trace: Trace, request: SpanIndex, fromNs: Nanoseconds, toNs: Nanoseconds): boolean {
  const { spans } = trace;
  if (toNs - fromNs > Math.max(maxBreak.ns, (spans.endNs.at(request) - spans.startNs.at(request)) * maxBreak.part)) return false;
  const isBetween = (atNs: Nanoseconds): boolean => atNs >= fromNs && atNs <= toNs;
  const others = activitiesOf(trace)[spans.thread[request]].filter((span) => span !== request && spanKinds[spans.kind[span]] === 'request');
  return !others.some((span) => isBetween(spans.startNs.at(span)) || isBetween(spans.endNs.at(span)));
}

/** Whether the task of `last` has sent a response with the request's status since it last resumed. */
function hasSentResponse(trace: Trace, request: SpanIndex, last: EventIndex): boolean {
  const { events, spans } = trace;
  for (const event of eventsFrom(trace, last, -1)) {
    const kind = eventKinds[events.kind[event]];
    if (kind === 'wake' || events.task[event] !== events.task[last]) break;
    if (kind === 'send' && statusOfEvent(trace, event) === spans.status[request] && spans.status[request] > 0)
      return followsDirectly(trace, request, events.timeNs.at(event), spans.endNs.at(request));
  }
  return false;
}

/** How many of the first calls are connected by records. */
function countCallers({ tasks }: Trace, calls: readonly HandlerCall[]): number {
  return calls.findIndex(({ task }, at) => tasks.parent[task] !== calls[at + 1]?.task) + 1;
}
