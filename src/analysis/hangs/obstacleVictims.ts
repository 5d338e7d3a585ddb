// Decides whether an obstacle did harm, and finds the calls that wait because of it. Each function returns null if it did not.

import { filterRows } from '../../model/columns/selectRows.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskKinds, transports } from '../../model/vocabulary.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { tasksOfActivity } from '../attribution/owners.ts';
import { type StartedSpan, startedSpansOf } from '../attribution/startedSpans.ts';
import { isStillRunning } from '../traceEnd.ts';
import { awaitedEventOf, placeOf, sourceOfWait } from '../waitGraph/describeWaits.ts';
import { isOverdue, longWaitNs } from '../waitGraph/overdue.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import type { WaitNode } from '../waitGraph/waitNode.ts';
import { expectedSkips } from './describeSkips.ts';
import { findUnsettled } from './findUnsettled.ts';
import { lastingObstacles, type Obstacle } from './lastingObstacles.ts';
import { findStalledLeases } from './stalledLeases.ts';

export type Victims = readonly WaitNode[] | null;

function waitersOfChild(trace: Trace, { thread }: Obstacle): readonly WaitNode[] {
  const graph = waitGraphOf(trace);
  return [...filterRows(graph.tasks, (node) => graph.threadOf(node) === thread && /^(?:exit|close)$/.test(awaitedEventOf(graph, node)))];
}

export function victimsOfOutput(trace: Trace, obstacle: Obstacle): Victims {
  return isLong(obstacle) ? waitersOfChild(trace, obstacle) : null;
}

export function victimsOfInput(trace: Trace, obstacle: Obstacle): Victims {
  const waiters = waitersOfChild(trace, obstacle);
  return waiters.length > 0 && isLong(obstacle) && isSilent(trace, obstacle, 'send', /^pipe$/) ? waiters : null;
}

/** The agent had a queue, so there were victims even if none is known. */
export function victimsOfAgent(trace: Trace, obstacle: Obstacle): Victims {
  const isBlocked = findUnsettled(trace).length > 0 || isLong(obstacle);
  return isBlocked ? waitersAt(trace, obstacle) : null;
}

/** The size of the pool is unknown, so only a waiting request from the same line shows that it is exhausted. */
export function victimsOfUndici(trace: Trace, obstacle: Obstacle): Victims {
  const unsent = waitersAt(trace, obstacle);
  // A slow reader pauses its connection too, but keeps receiving.
  return unsent.length > 0 && isSilent(trace, obstacle, 'receive', /^(?:tcp|tls|http)/) ? unsent : null;
}

export function victimsOfStream(trace: Trace, obstacle: Obstacle): Victims {
  if (obstacle.kind === 'unfinishedWrite' && hasLastingCall(trace, obstacle)) return null;
  const graph = waitGraphOf(trace);
  const waiters = findUnsettled(trace)
    .filter(({ event, promise }) => (event === '' ? !promise?.source : /^(?:finish|end|close|drain)$/.test(event)))
    .flatMap(({ waiting }) => waiting.filter((node) => graph.threadOf(node) === obstacle.thread));
  return waiters.length > 0 ? waiters : null;
}

/** Its input is held up, whether or not a call waits for that. */
export function victimsOfTransform(trace: Trace, obstacle: Obstacle): Victims {
  return victimsOfStream(trace, obstacle) ?? (isStillRunning(trace, obstacle.thread) ? null : []);
}

export function victimsOfEnd(trace: Trace, obstacle: Obstacle): Victims {
  const isExplained = lastingObstacles(trace).some(
    ({ kind, thread }) => thread === obstacle.thread && /^unread(?:Transform|Part|Response)$/.test(kind),
  );
  return isExplained ? null : (victimsOfStream(trace, obstacle) ?? []);
}

/** The path that skipped the callback is the better answer, and so is a wait inside of the write function. */
export function victimsOfWrite(trace: Trace, obstacle: Obstacle): Victims {
  const { thread } = obstacle;
  const graph = waitGraphOf(trace);
  const isOwn = (node: WaitNode): boolean => graph.threadOf(node) === thread;
  const victims = victimsOfStream(trace, obstacle);
  const isSkipped = expectedSkips(trace).some(({ task }) => trace.tasks.thread[task] === thread);
  const waitsElsewhere = findUnsettled(trace).some(({ waiting: [first] }) => isOwn(first) && !victims?.includes(first));
  // A stream that writes into a full one is only held up.
  const isHeldUp = lastingObstacles(trace).some((other) => other.thread === thread && /^unread(?:Transform|Part)$/.test(other.kind));
  if (isSkipped || waitsElsewhere || isHeldUp || [...graph.stuck].some(isOwn)) return null;
  return victims ?? (trace.threads[thread].isFinished ? [] : null);
}

/** If the handler is waiting for something, that wait is the better answer. */
export function victimsOfHandler(trace: Trace, obstacle: Obstacle): Victims {
  const isBrief = trace.threads[obstacle.thread].isFinished && !isLong(obstacle);
  return isBrief || hasLastingCall(trace, obstacle) || findStalledLeases(trace).length > 0 ? null : [];
}

function isLong({ fromNs, toNs }: Obstacle): boolean {
  return toNs - fromNs >= longWaitNs / 2;
}

function waitersAt(trace: Trace, { thread, source }: Obstacle): readonly WaitNode[] {
  const graph = waitGraphOf(trace);
  return findUnsettled(trace).flatMap(({ waiting }) =>
    graph.threadOf(waiting[0]) === thread && placeOf(trace, sourceOfWait(graph, waiting[0])) === placeOf(trace, source) ? waiting : [],
  );
}

/** Whether an async function at the site, or a function, command or outgoing call of its request, lasted as long as the obstacle. O(tasks). */
export function hasLastingCall(trace: Trace, { thread, source, fromNs, toNs, requestNs }: Omit<Obstacle, 'kind' | 'count'>): boolean {
  const { tasks, sources, spans } = trace;
  const request = requestNs ? activitiesOf(trace)[thread].find((span) => spans.startNs.at(span) >= requestNs) : undefined;
  const isWorking = (task: number): boolean => taskKinds[tasks.kind[task]] === 'async function' && !(tasks.settledNs.at(task) < toNs);
  if (request !== undefined && tasksOfActivity(trace, request).some(isWorking)) return true;
  const isOpen = ({ span }: StartedSpan): boolean => !(spans.endNs.at(span) < toNs);
  if (request !== undefined && startedSpansOf(trace).get(request)?.some(isOpen)) return true;
  for (let task = 0; task < tasks.count; task++) {
    const own = tasks.source[task];
    if (sources.line[own] !== sources.line[source] || sources.file[own] !== sources.file[source]) continue;
    const isCall = tasks.thread[task] === thread && taskKinds[tasks.kind[task]] === 'async function';
    if (isCall && tasks.createdNs.at(task) <= fromNs && !(tasks.settledNs.at(task) < (fromNs + toNs) / 2)) return true;
  }
  return false;
}

/** Whether the thread's last such message was long before its end. O(messages). */
function isSilent(trace: Trace, { thread }: Obstacle, side: 'send' | 'receive', transport: RegExp): boolean {
  const { messages, events } = trace;
  const isWanted = transports.map((name) => transport.test(name));
  let lastNs = 0;
  for (let message = 0; message < messages.count; message++) {
    const event = isWanted[messages.transport[message]] ? messages[side][message] : -1;
    if (event >= 0 && threadOfEvent(trace, event) === thread) lastNs = Math.max(lastNs, events.timeNs.at(event));
  }
  return isOverdue(trace, thread, lastNs);
}
