// Finds the threads that sleep in `Atomics.wait` while no thread is left that could wake them, whatever their cells stand for.
//
//     main       has started the workers, and has no timer, socket or callback      idle: only a worker can wake it
//     worker 1   Atomics.wait(forks, 1, 1)                                          asleep
//     worker 2   Atomics.wait(forks, 0, 1)                                          asleep
//
// The wait-for graph has no cycle here, because an idle thread has no call that waits.

import { eventCode, reasonCode, transportCode } from '../../model/codes.ts';
import type { HandleKind } from '../../model/kinds/handleKinds.ts';
import type { EventIndex, SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { threadOfEvent, visitEvents } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import { timeByState } from '../account/threadStates.ts';
import { threadHas } from '../coverage.ts';
import { handlesOpenDuring } from '../handles/openHandles.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { endlessStallOf, seenUntil } from '../traceEnd.ts';
import { isAsleep, livingThreadsOf } from './addThreads.ts';
import { placeOf } from './describeWaits.ts';
import { isOverdue, longWaitNs } from './overdue.ts';
import { threadStatesOf } from './threadStates.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

const toOtherThreads: ReadonlySet<HandleKind> = new Set(['worker', 'port', 'child']);

/** Empty if any thread may go on, if a cycle or a lost lock explains a sleep, or if the sleepers are an idle pool. */
export function findLastSleepers(graph: WaitGraph): readonly WaitNode[] {
  const { trace } = graph;
  const asleep = Array.from(graph.tasks.filter((node) => isAsleep(graph, node)));
  if (asleep.length === 0 || asleep.some((node) => graph.stuck.has(node))) return [];
  const living = new Set(livingThreadsOf(trace));
  const sleepers = asleep.filter((node) => living.has(graph.threadOf(node)) && needsNotify(graph, node));
  const sleeping = new Set(sleepers.map((node) => graph.threadOf(node)));
  const others = [...living].filter((thread) => !sleeping.has(thread));
  // A process whose main thread has ended does not hang.
  if (!others.some((thread) => trace.threads[thread].threadId === 0)) return [];
  if (!others.every((thread) => isIdle(graph, thread))) return [];
  return sleepers.every((node) => waitsForWork(graph, node)) ? [] : sleepers;
}

function needsNotify(graph: WaitGraph, node: WaitNode): boolean {
  const { trace } = graph;
  const thread = graph.threadOf(node);
  const wait = graph.waitOf(node);
  return wait !== threadStatesOf(trace)[thread].timedWait && isOverdue(trace, thread, trace.waits.startNs.at(wait));
}

/** Whether it waits in its event loop, where only another thread can wake it. */
function isIdle(graph: WaitGraph, thread: ThreadIndex): boolean {
  const { trace } = graph;
  const own = trace.threads[thread];
  const { hasOwnWork, unreadSender } = threadStatesOf(trace)[thread];
  // The receiver of an unread message may be at work without having written its records.
  if (hasOwnWork || unreadSender >= 0 || !threadHas(trace, thread, 'all records')) return false;
  const isOnStack = (node: WaitNode): boolean => graph.waitOf(node) < 0 || isAsleep(graph, node);
  if (graph.tasks.some((node) => graph.threadOf(node) === thread && isOnStack(node))) return false;
  const endNs = seenUntil(trace, thread);
  if (own.busySinceNs !== undefined || endlessStallOf(trace, thread) !== undefined) return false;
  const sinceNs = lastActivityOf(trace, thread);
  if (!isOverdue(trace, thread, sinceNs) || mayCompute(trace, thread, sinceNs, endNs) || hasForeignPromise(graph, thread)) return false;
  const handles = handlesOpenDuring(trace, thread, endNs, endNs);
  // Something must keep a main thread open. The port to its parent, which does that for a worker, is not among the handles.
  if (own.threadId === 0 && handles.length === 0) return false;
  return handles.every(({ kind }) => toOtherThreads.has(kind));
}

/** Code that only computes writes no records, so the samples of the operating system must show that the thread was idle. */
function mayCompute(trace: Trace, thread: ThreadIndex, sinceNs: number, endNs: number): boolean {
  const { idle, unsampled } = timeByState(trace, thread, sinceNs, endNs);
  // The blocked event loop of a main thread is known without them.
  const unknownNs = trace.threads[thread].threadId === 0 ? 0 : unsampled;
  return idle - unknownNs < Math.max(longWaitNs, endNs - sinceNs - unknownNs) / 2;
}

/** Infinite while a callback runs. O(tasks). */
function lastActivityOf({ tasks, slices }: Trace, thread: ThreadIndex): number {
  let lastNs = 0;
  for (let task = 0; task < tasks.count; task++)
    if (tasks.thread[task] === thread && tasks.lastSlice[task] >= 0)
      lastNs = Math.max(lastNs, slices.endNs.at(tasks.lastSlice[task]) || Infinity);
  return lastNs;
}

/** A promise that the user has not created may settle without a handle, as that of `Atomics.waitAsync` does at its timeout. */
function hasForeignPromise(graph: WaitGraph, thread: ThreadIndex): boolean {
  const { trace } = graph;
  const { pendingPromises } = trace;
  for (let row = 0; row < pendingPromises.count; row++) {
    if (pendingPromises.thread[row] !== thread || graph.needs.count(graph.ofPromise(row)) > 0) continue;
    if (factsAt(trace, pendingPromises.source[row]).builtin !== 'Promise') return true;
  }
  return false;
}

/** The workers of a pool sleep in a package, or at a line where their creator has last given one of them a job. */
function waitsForWork(graph: WaitGraph, node: WaitNode): boolean {
  const { trace } = graph;
  const source = trace.waits.source[graph.waitOf(node)];
  if (source === 0 || !isUserSource(trace, source)) return true;
  const notify = lastNotifyAt(trace, source);
  const { creator } = trace.threads[graph.threadOf(node)];
  if (notify >= 0) return threadOfEvent(trace, notify) === creator;
  // Workers that find their jobs in the queue have never been woken, and the trace may not know who has woken the others.
  const hasOfferedWork = creator >= 0 && hasNotified(trace, creator);
  return hasOfferedWork || factsAt(trace, source).isInEndlessLoop === true;
}

/** Whether the thread has called `Atomics.notify`, with or without waking anybody. O(events of the thread). */
function hasNotified(trace: Trace, thread: ThreadIndex): boolean {
  const { events, tasks } = trace;
  let hasWoken = false;
  visitEvents(trace.threads[thread], (event) => {
    hasWoken ||= events.kind[event] === eventCode.send && events.detail[event] === transportCode.atomics;
  });
  return hasWoken || observationsOf(trace, 'vainNotify').some(({ task }) => tasks.thread[task] === thread);
}

/** The last call of `Atomics.notify` that has woken any thread at this line; −1 if none is known. */
export function lastNotifyAt(trace: Trace, source: SourceIndex): EventIndex {
  return lastNotifiesOf(trace).get(placeOf(trace, source)) ?? -1;
}

const lastNotifiesOf = oncePerTrace((trace): ReadonlyMap<string, EventIndex> => {
  const { waits, events } = trace;
  const notifies = new Map<string, EventIndex>();
  for (let wait = 0; wait < waits.count; wait++) {
    if (waits.reason[wait] !== reasonCode['Atomics.wait'] || waits.wokenBy[wait] < 0) continue;
    const notify = events.cause[waits.wokenBy[wait]];
    if (notify < 0) continue;
    const place = placeOf(trace, waits.source[wait]);
    if (events.timeNs.at(notifies.get(place) ?? notify) <= events.timeNs.at(notify)) notifies.set(place, notify);
  }
  return notifies;
});
