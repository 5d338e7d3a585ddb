// Links the calls that led to the response of a slow request at level `watch`, backwards from its end.
// See docs/decisions/0034-level-watch.md.

import { functionCodes } from '../../model/codes.ts';
import { throttledCallNs } from '../../model/contract/levels.ts';
import type { EventIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import { adjacentEvent, countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activityOutcomes, eventKinds, spanKinds } from '../../model/vocabulary.ts';
import { isThrottled } from '../coverage.ts';
import { type ActivityLink, activitiesOf, linkOfTask } from './linksFromStart.ts';
import { statusOfEvent } from './statusOfEvent.ts';

/** Code without records, such as a framework, may take this long between two steps: a time, or a part of the request. */
const maxBreak = { ns: 10e6, part: 1 / 10 };
const maxCalls = 32;
/** Between the last step of a handler and the end of its request. A longer time would match more calls of other work. */
const maxTailNs = 500_000;
const maxCallers = 32;
const maxComparedRequests = 10;
const minAgreeingRequests = 3;
const maxSearchedEvents = 500;

/** Of an answered request: the last call first, then its callers and the hooks that ran before them. Empty if none fits. O(spans). */
export function linksFromEnd(trace: Trace, request: SpanIndex): readonly ActivityLink[] {
  if (!isThrottled(trace, request)) return adjacentCalls(trace, request);
  const task = spanningCall(trace, request);
  return task < 0 ? [] : [{ task, span: request, basis: excludesChance(trace, request, task) ? 'presumed' : 'possible' }];
}

/** Empty unless the last call has sent the response, or the first one began with the request. */
function adjacentCalls(trace: Trace, request: SpanIndex): readonly ActivityLink[] {
  const { tasks, events, spans } = trace;
  const last = lastEventOfRequest(trace, request);
  if (last < 0) return [];
  const startNs = spans.startNs.at(request);
  const isOwn = (task: TaskIndex): boolean => isCall(trace, task) && tasks.createdNs.at(task) >= startNs;
  const calls: ActivityLink[] = [];
  for (let call = { task: events.task[last], untilNs: events.timeNs.at(last) }; isOwn(call.task) && calls.length < maxCalls; ) {
    calls.push({ ...call, span: request, basis: 'presumed' });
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
function countCallers({ tasks }: Trace, calls: readonly ActivityLink[]): number {
  return calls.findIndex(({ task }, at) => tasks.parent[task] !== calls[at + 1]?.task) + 1;
}

/**
 * Finds the call that handled a slow request of a throttled thread, where the short calls before and after it are missing.
 * The outermost call that began right after the request arrived, and not after one to another route, and still ran right before it ended;
 * −1 if there is none, or if calls of several functions did.
 */
function spanningCall(trace: Trace, request: SpanIndex): TaskIndex {
  const { events, spans, tasks } = trace;
  const found = new Set<TaskIndex>();
  for (const event of eventsFrom(trace, eventAtEnd(trace, request), -1)) {
    if (events.timeNs.at(event) < spans.endNs.at(request) - maxTailNs) break;
    const call = outermostCall(trace, events.task[event]);
    const delayNs = call < 0 ? -1 : tasks.createdNs.at(call) - spans.startNs.at(request);
    if (delayNs < 0 || delayNs > throttledCallNs) continue;
    const nearest = linkOfTask(trace, call).span;
    if (nearest < 0 || spans.name[nearest] === spans.name[request]) found.add(call);
  }
  const calls = [...found].sort((a, b) => tasks.createdNs.at(a) - tasks.createdNs.at(b));
  return calls.length > 0 && calls.every((call) => tasks.source[call] === tasks.source[calls[0]]) ? calls[0] : -1;
}

/**
 * Whether calls of the same function span half of the route's slow requests, and `call` has no rival. If enough requests agree, rivals are
 * allowed, unless the function has more long calls than there are slow requests: it could then match any request. O(tasks + spans).
 */
function excludesChance(trace: Trace, request: SpanIndex, call: TaskIndex): boolean {
  const { spans, tasks } = trace;
  const lengthOf = (span: SpanIndex): number =>
    activityOutcomes[spans.outcome[span]] === 'unfinished' ? 0 : spans.endNs.at(span) - spans.startNs.at(span);
  const isAlike = (span: SpanIndex): boolean =>
    span !== request && spans.name[span] === spans.name[request] && lengthOf(span) >= lengthOf(request) / 2 && isThrottled(trace, span);
  const others = activitiesOf(trace)
    [spans.thread[request]].filter(isAlike)
    .slice(0, maxComparedRequests - 1);
  const agreeing = [call, ...others.map((span) => spanningCall(trace, span))].filter((each) => tasks.source[each] === tasks.source[call]);
  if (agreeing.length < (others.length + 1) / 2) return false;
  const rivals = rivalsOf(trace, call, lengthOf(request));
  if (new Set(agreeing).size < minAgreeingRequests) return rivals.length === 0;
  const isNear = (span: SpanIndex): boolean =>
    Math.abs(spans.startNs.at(span) - tasks.createdNs.at(call)) < lengthOf(request) + throttledCallNs;
  const slow = activitiesOf(trace)[spans.thread[request]].filter((span) => isNear(span) && lengthOf(span) >= lengthOf(request) / 2);
  return rivals.filter((rival) => tasks.source[rival] === tasks.source[call]).length < slow.length;
}

/** The other outermost calls that began at about the same time and took about as long, so that they could have matched as well. */
function rivalsOf(trace: Trace, call: TaskIndex, lengthNs: number): readonly TaskIndex[] {
  const { count, createdNs, thread } = trace.tasks;
  const rivals: TaskIndex[] = [];
  for (let task = 0; task < count; task++) {
    const isNear = task !== call && thread[task] === thread[call] && Math.abs(createdNs.at(task) - createdNs.at(call)) < lengthNs;
    if (isNear && outermostCall(trace, task) === task && taskEnd(trace, task) - createdNs.at(task) >= lengthNs / 2) rivals.push(task);
  }
  return rivals;
}

/** −1 unless `task` is the call of an async function. */
function outermostCall(trace: Trace, task: TaskIndex): TaskIndex {
  let call = -1;
  for (let next = task, depth = 0; isCall(trace, next) && depth < maxCallers; next = trace.tasks.parent[next], depth++) call = next;
  return call;
}

// What lies next to a request in time: events, calls and other requests. No record connects them.

function isCall({ tasks }: Trace, task: TaskIndex): boolean {
  return functionCodes.has(tasks.kind[task]);
}

/** `first` and a limited number of the next or previous events of its thread. */
function eventsFrom(trace: Trace, first: EventIndex, step: 1 | -1): readonly EventIndex[] {
  const found: EventIndex[] = [];
  for (let event = first; event >= 0 && found.length < maxSearchedEvents; event = adjacentEvent(trace, event, step)) found.push(event);
  return found;
}

/** The last event up to the end of the request. */
function eventAtEnd(trace: Trace, request: SpanIndex): EventIndex {
  const thread = trace.threads[trace.spans.thread[request]];
  return eventAt(thread, countEventsBefore(trace, thread, trace.spans.endNs.at(request) + 1));
}
