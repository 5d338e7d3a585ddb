// Follows the tasks that the program needed through the wait-for graph, to the waits for something outside of it.

import type { TaskIndex } from '../../model/indexes.ts';
import type { PendingPromise } from '../../model/pendingPromise.ts';
import type { Trace } from '../../model/trace.ts';
import { taskKinds, waitReasons } from '../../model/vocabulary.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isAsleep } from './addThreads.ts';
import { awaitedEventOf, isLooping, sourceOfWait } from './describeWaits.ts';
import { neededTasks } from './neededTasks.ts';
import { NodeSet } from './nodeCollections.ts';
import { hungActivityOf, isOverdue, withActiveChild } from './overdue.ts';
import { timerOfPromise } from './pendingTimers.ts';
import { waitGraphOf } from './waitGraph.ts';
import { isTask, reachable, type WaitGraph, type WaitNode } from './waitNode.ts';

/** How a wait that never ended mattered: its thread ran out of work, or did so during a top-level await, a test timed out, or the run was stopped. */
type Ending = 'finished' | 'exitedEarly' | 'timedOut' | 'stopped';

/** Calls of a function that wait at the same place. */
export interface Unsettled {
  readonly ending: Ending;
  readonly waiting: readonly WaitNode[];
  /** What the first of them waits for, if known. */
  readonly promise: PendingPromise | null;
  readonly event: string;
  readonly timer: TaskIndex;
  /** What waits for them, the nearest first. */
  readonly behind: readonly WaitNode[];
}

/** The most important first. */
const endings: readonly Ending[] = ['exitedEarly', 'timedOut', 'finished', 'stopped'];
const unsettledTopLevelAwait = 13;
/** Programs wait for these until they are stopped. */
const shutdownEvent = /^(?:SIG[A-Z]+|close|abort|disconnect)$/;

/** Without the waits of deadlocks and leaked locks. Those with the most calls first. O(graph). */
export const findUnsettled: (trace: Trace) => readonly Unsettled[] = oncePerTrace((trace) => {
  const graph = waitGraphOf(trace);
  if (graph.nodes.length === 0) return [];
  const needed = Map.groupBy(neededTasks(trace, graph), (node) => endingOf(trace, node));
  const seen = new NodeSet(graph, explainedNodes(trace, graph));
  const listed = new NodeSet(graph);
  const promises = outsidePromises(graph);
  const found = endings.flatMap((ending) => {
    const reached = reachable(needed.get(ending) ?? [], (node) => busyNeeds(trace, node, ending), seen);
    const last = reached.filter((node) => isTask(node) && (node.needs.length === 0 || promises.has(node)));
    const hung = last.filter((node) => isHung(trace, node, promises.get(node) ?? null, ending));
    return Array.from(Map.groupBy(hung, (node) => sourceOfWait(trace, node)).values(), (waiting): Unsettled => {
      const promise = promises.get(waiting[0]) ?? null;
      const behind = reachable(
        waiting.flatMap(({ neededBy }) => neededBy),
        ({ neededBy }) => neededBy,
        listed,
      );
      const timer = promise === null ? -1 : timerOfPromise(trace, promise);
      return { ending, waiting, promise, event: awaitedEventOf(trace, waiting[0], promise), timer, behind };
    });
  });
  // What a library waits for, as in `queue.onIdle()`, is probably the stuck work.
  const withStuck = new Set(graph.nodes.flatMap(({ isStuck, thread }) => (isStuck ? [thread] : [])));
  return found
    .filter(({ promise, event, waiting }) => promise?.source || event !== '' || !withStuck.has(waiting[0].thread))
    .sort((a, b) => b.waiting.length - a.waiting.length);
});

/** Null if the program itself ended the thread while the task was in progress. */
function endingOf(trace: Trace, { task, thread }: WaitNode): Ending | null {
  const { isFinished, complete, exitCode } = trace.threads[thread];
  const activity = hungActivityOf(trace, task);
  if (activity === 'timedOut') return activity;
  if (!isFinished) return activity !== null || (trace.header.ended?.signal != null && exitCode === null) ? 'stopped' : null;
  if (!complete) return null;
  return exitCode === unsettledTopLevelAwait && taskKinds[trace.tasks.kind[task]] === 'root' ? 'exitedEarly' : 'finished';
}

/** What is stuck, and the code inside of a lock that a task waits for. */
function explainedNodes({ tasks }: Trace, { nodes, byTask }: WaitGraph): readonly WaitNode[] {
  const callers = new Set(nodes.flatMap(({ request }) => (request === null ? [] : [request.requester])));
  const awaitedBefore = nodes.filter(
    ({ promise, neededBy }) => neededBy.length === 0 && promise?.awaitedBy.some((task) => callers.has(task)),
  );
  const insides = nodes.flatMap(({ request, promise }) => (request === null ? [] : (byTask.get(promise?.owner ?? -1) ?? [])));
  const inLocks = reachable(awaitedBefore.concat(insides), ({ needs }) => needs.filter(({ holds }) => holds === null));
  return nodes.filter(({ isStuck }) => isStuck).concat(inLocks.filter(({ task }) => taskKinds[tasks.kind[task]] !== 'root'));
}

/** By node: a promise that only something outside of the graph can settle, and that the node needs without a task in between. */
function outsidePromises({ nodes }: WaitGraph): ReadonlyMap<WaitNode, PendingPromise> {
  const found = new Map<WaitNode, PendingPromise>();
  for (const node of nodes) if (node.promise !== null && node.needs.length === 0) found.set(node, node.promise);
  for (const [node, promise] of found) {
    if (!isTask(node)) for (const waiter of node.neededBy) if (!found.has(waiter)) found.set(waiter, promise);
  }
  return found;
}

/** When a program is stopped, the consumers in `Promise.all(consumers)` are idle. */
function busyNeeds(trace: Trace, { needs }: WaitNode, ending: Ending): readonly WaitNode[] {
  if (ending !== 'stopped' || needs.length < 2) return needs;
  return needs.some(({ needs: [call] }) => call !== undefined && isTask(call) && isLooping(trace, call)) ? [] : needs;
}

function isHung(trace: Trace, node: WaitNode, promise: PendingPromise | null, ending: Ending): boolean {
  const { waits, threads } = trace;
  if (ending === 'finished' || ending === 'exitedEarly') return true;
  if (node.wait < 0 || !isOverdue(trace, node.thread, waits.startNs.at(node.wait))) return false;
  if (ending === 'timedOut') return true;
  if (isAsleep(trace, node)) return threads[node.thread].threadId === 0;
  const event = awaitedEventOf(trace, node, promise);
  if (event === 'exit' && withActiveChild(trace).has(node.thread)) return false;
  const isSleeping = promise !== null && timerOfPromise(trace, promise) >= 0;
  return !isSleeping && waitReasons[waits.reason[node.wait]] === 'await' && !shutdownEvent.test(event);
}
