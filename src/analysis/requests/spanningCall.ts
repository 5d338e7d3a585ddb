// Finds the call that handled a slow request of a throttled thread, where the short calls before and after it are missing.

import { throttledCallNs } from '../../model/contract/levels.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { activityOutcomes } from '../../model/vocabulary.ts';
import { isThrottled } from '../coverage.ts';
import { eventAtEnd, eventsFrom, isCall } from './adjacentWork.ts';
import { activitiesOf, activityOfTask } from './taskActivities.ts';

/** Between the last step of a handler and the end of its request. A longer time would match more calls of other work. */
const maxTailNs = 500_000;
const maxCallers = 32;
const maxComparedRequests = 10;
const minAgreeingRequests = 3;

/**
 * The outermost call that began right after the request arrived, and not after one to another route, and still ran right before it ended;
 * −1 if there is none, or if calls of several functions did.
 */
export function spanningCall(trace: Trace, request: SpanIndex): TaskIndex {
  const { events, spans, tasks } = trace;
  const found = new Set<TaskIndex>();
  for (const event of eventsFrom(trace, eventAtEnd(trace, request), -1)) {
    if (events.timeNs.at(event) < spans.endNs.at(request) - maxTailNs) break;
    const call = outermostCall(trace, events.task[event]);
    const delayNs = call < 0 ? -1 : tasks.createdNs.at(call) - spans.startNs.at(request);
    if (delayNs < 0 || delayNs > throttledCallNs) continue;
    const nearest = activityOfTask(trace, call).span;
    if (nearest < 0 || spans.name[nearest] === spans.name[request]) found.add(call);
  }
  const calls = [...found].sort((a, b) => tasks.createdNs.at(a) - tasks.createdNs.at(b));
  return calls.length > 0 && calls.every((call) => tasks.source[call] === tasks.source[calls[0]]) ? calls[0] : -1;
}

/**
 * Whether calls of the same function span half of the route's slow requests, and `call` has no rival. If enough requests agree, rivals are
 * allowed, unless the function has more long calls than there are slow requests: it could then match any request. O(tasks + spans).
 */
export function excludesChance(trace: Trace, request: SpanIndex, call: TaskIndex): boolean {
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
