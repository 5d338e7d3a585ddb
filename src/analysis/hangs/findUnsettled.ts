// Follows the tasks that the program needed through the wait-for graph, to the waits for something outside of it.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { filterRows, groupRows } from '../../model/columns/selectRows.ts';
import { unsettledExitCode } from '../../model/contract/launch.ts';
import type { PendingPromiseIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { type PendingPromise, pendingPromiseAt } from '../../model/trace/pendingPromise.ts';
import { runOf, runsOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskKinds, waitReasons } from '../../model/vocabulary.ts';
import { timerOfPromise } from '../blocks/pendingWaits.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isStillRunning } from '../traceEnd.ts';
import { isAsleep } from '../waitGraph/addThreads.ts';
import { awaitedEventOf, isLooping, sourceOfWait } from '../waitGraph/describeWaits.ts';
import { neededTasks, outermostTasks } from '../waitGraph/neededTasks.ts';
import { hungActivityOf, isOverdue, withActiveChild } from '../waitGraph/overdue.ts';
import { NodeSet, reachable, waitingBehind } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import type { WaitGraph, WaitNode } from '../waitGraph/waitNode.ts';

/**
 * How a wait that never ended mattered: its thread ran out of work, or did so during a top-level await, a test timed out, or the run was
 * stopped. In a running program, the wait may still end: `running` if the program needs it, and `idle` if it continues without it.
 */
type Ending = 'finished' | 'exitedEarly' | 'timedOut' | 'stopped' | 'running' | 'idle';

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
const endings: readonly Ending[] = ['exitedEarly', 'timedOut', 'finished', 'stopped', 'running', 'idle'];
/** Programs wait for these until they are stopped. */
const shutdownEvent = /^(?:SIG[A-Z]+|close|abort|disconnect)$/;

/** Without the waits of deadlocks and leaked locks. Those with the most calls first. O(graph). */
export const findUnsettled: (trace: Trace) => readonly Unsettled[] = oncePerTrace((trace) =>
  findWithIdle(trace).filter(({ ending }) => ending !== 'idle'),
);

/** Like {@link findUnsettled}, and also the waits that a running program continues without. */
export const findWithIdle: (trace: Trace) => readonly Unsettled[] = oncePerTrace((trace) => {
  const graph = waitGraphOf(trace);
  if (graph.size === 0) return [];
  const needed = groupRows(neededTasks(graph), (node) => endingOf(graph, node));
  if (runsOf(trace).some(({ header }) => header.isRunning))
    needed.set(
      'idle',
      filterRows(outermostTasks(graph), (node) => isStillRunning(trace, graph.threadOf(node))),
    );
  const seen = new NodeSet(graph, explainedNodes(graph));
  const listed = new NodeSet(graph);
  const promises = outsidePromises(graph);
  const found = endings.flatMap((ending) => {
    const reached = reachable(needed.get(ending) ?? [], (node) => busyNeeds(graph, node, ending), seen);
    const isLast = (node: WaitNode): boolean => graph.isTask(node) && (graph.needs.count(node) === 0 || promises[node] >= 0);
    const hung = reached.filter((node) => isLast(node) && isHung(graph, node, promises[node], ending));
    return Array.from(Map.groupBy(hung, (node) => sourceOfWait(graph, node)).values(), (waiting): Unsettled => {
      const promise = pendingPromiseAt(trace.pendingPromises, promises[waiting[0]]);
      const behind = waitingBehind(graph, waiting, listed);
      const timer = promise === null ? -1 : timerOfPromise(trace, promise);
      return { ending, waiting, promise, event: awaitedEventOf(graph, waiting[0], promises[waiting[0]]), timer, behind };
    });
  });
  freeColumn(promises);
  // What a library waits for, as in `queue.onIdle()`, is probably the stuck work.
  const withStuck = new Set(Array.from(graph.stuck, (node) => graph.threadOf(node)));
  return found
    .filter(({ promise, event, waiting }) => promise?.source || event !== '' || !withStuck.has(graph.threadOf(waiting[0])))
    .sort((a, b) => b.waiting.length - a.waiting.length);
});

/** Null if the program itself ended the thread while the task was in progress. */
function endingOf(graph: WaitGraph, node: WaitNode): Ending | null {
  const { trace } = graph;
  const task = graph.taskOf(node);
  const { isFinished, complete, exitCode } = trace.threads[graph.threadOf(node)];
  const activity = hungActivityOf(trace, task);
  if (activity === 'timedOut') return activity;
  if (isStillRunning(trace, graph.threadOf(node))) return 'running';
  if (!isFinished)
    return activity !== null || (runOf(trace, graph.threadOf(node)).ended?.signal != null && exitCode === null) ? 'stopped' : null;
  if (!complete) return null;
  return exitCode === unsettledExitCode && taskKinds[trace.tasks.kind[task]] === 'root' ? 'exitedEarly' : 'finished';
}

/** What is stuck, and the code inside of a lock that a task waits for. */
function explainedNodes(graph: WaitGraph): readonly WaitNode[] {
  const { trace, requests, needs, neededBy, holds, stuck } = graph;
  const { owner, awaits } = trace.pendingPromises;
  const callers = new Set(Array.from(requests.values(), ({ requester }) => requester));
  const ofCallers = awaits.promise.filter((_, at) => callers.has(awaits.task[at]));
  const awaitedBefore = Array.from(ofCallers, (row) => graph.ofPromise(row)).filter((node) => neededBy.count(node) === 0);
  const insides = Array.from(requests.keys(), (node) => graph.ofTask(owner[graph.promiseOf(node)] ?? -1)).filter((node) => node >= 0);
  const inLocks = reachable(awaitedBefore.concat(insides), (node) => needs.of(node).filter((need) => !holds.has(need)), new NodeSet(graph));
  return [...stuck, ...inLocks.filter((node) => taskKinds[trace.tasks.kind[graph.taskOf(node)]] !== 'root')];
}

/** By node: a promise that only something outside of the graph can settle, and that the node needs without a task in between; or −1. */
function outsidePromises(graph: WaitGraph): Int32Array {
  const found = new Int32Array(graph.size);
  const queue = new IntegerColumn();
  for (let node = 0; node < graph.size; node++) {
    found[node] = graph.needs.count(node) === 0 ? graph.promiseOf(node) : -1;
    if (found[node] >= 0) queue.push(node);
  }
  for (let at = 0; at < queue.length; at++)
    for (const waiter of graph.neededBy.of(queue.at(at))) {
      if (found[waiter] >= 0) continue;
      found[waiter] = found[queue.at(at)];
      if (!graph.isTask(waiter)) queue.push(waiter);
    }
  queue.clear();
  return found;
}

/** In a program that has not finished, the consumers in `Promise.all(consumers)` are idle. */
function busyNeeds(graph: WaitGraph, node: WaitNode, ending: Ending): readonly WaitNode[] {
  const needs = graph.needs.of(node);
  if ((ending !== 'stopped' && ending !== 'running') || needs.length < 2) return needs;
  const calls = needs.map((need) => graph.needs.at(need, 0));
  return calls.some((call) => call >= 0 && graph.isTask(call) && isLooping(graph, call)) ? [] : needs;
}

function isHung(graph: WaitGraph, node: WaitNode, row: PendingPromiseIndex, ending: Ending): boolean {
  if (ending === 'finished' || ending === 'exitedEarly') return true;
  const { trace } = graph;
  const { waits, threads } = trace;
  const [thread, wait] = [graph.threadOf(node), graph.waitOf(node)];
  if (wait < 0 || !isOverdue(trace, thread, waits.startNs.at(wait))) return false;
  if (ending === 'timedOut') return true;
  if (isAsleep(graph, node)) return threads[thread].threadId === 0;
  const event = awaitedEventOf(graph, node, row);
  if (event === 'exit' && withActiveChild(trace).has(thread)) return false;
  const promise = pendingPromiseAt(trace.pendingPromises, row);
  const isSleeping = promise !== null && timerOfPromise(trace, promise) >= 0;
  return !isSleeping && waitReasons[waits.reason[wait]] === 'await' && !shutdownEvent.test(event);
}
