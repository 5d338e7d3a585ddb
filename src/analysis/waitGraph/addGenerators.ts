// Adds to the wait-for graph who waits for a generator. No promise says that, because its driver keeps its own books.
//
//   await run(main)              presumed to need `main`, which it has started just before it got the promise of a library
//   main:  yield all(jobs)       presumed to need each `job` that has started during this wait, unless that is idle
//   job:   yield* acquire()      needs that call
//
// A library drops a generator that fails or is interrupted. Its parent has then gone on, so nothing needs it.

import { functionCodes, reasonCode, taskCode } from '../../model/codes.ts';
import type { Driver } from '../../model/kinds/drivers.ts';
import type { PendingPromiseIndex, SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { lastSliceBy } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findAncestor } from '../ancestors.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

const driversOf = oncePerTrace(
  (trace): ReadonlyMap<SourceIndex, Driver> =>
    new Map(observationsOf(trace, 'generatorDriver').map(({ source, driver }) => [source, driver])),
);

export function isGenerator(graph: WaitGraph, node: WaitNode): boolean {
  return graph.isTask(node) && graph.trace.tasks.kind[graph.taskOf(node)] === taskCode.generator;
}

/** Whether a generator that no call waits for was meant to go on: the user's scheduler runs it, or a promise stands for it. */
export function isExpectedToEnd(graph: WaitGraph, node: WaitNode): boolean {
  const driver = driversOf(graph.trace).get(graph.trace.tasks.source[graph.taskOf(node)]);
  return !isIdle(graph, node) && (driver === 'scheduler' || graph.neededBy.count(node) > 0);
}

/** It waits for its next turn, or for the next round of an endless loop. */
function isIdle(graph: WaitGraph, node: WaitNode): boolean {
  const { trace } = graph;
  const wait = graph.waitOf(node);
  if (wait < 0 || graph.requests.has(node)) return false;
  return trace.waits.reason[wait] === reasonCode.yield || factsAt(trace, trace.waits.source[wait]).isInEndlessLoop === true;
}

export function addDelegations({ waits }: Trace, graph: WaitGraph): void {
  for (const node of graph.tasks) {
    const callee = isGenerator(graph, node) ? graph.ofTask(waits.awaited[graph.waitOf(node)] ?? -1) : -1;
    if (callee >= 0) graph.needs.set(node, [callee]);
  }
}

/** These edges must not close a cycle, so they are added after the search for deadlocks. Returns whether there are any. */
export function addPresumedWaiters(trace: Trace, graph: WaitGraph): boolean {
  const { tasks, waits, pendingPromises } = trace;
  const busy = graph.tasks.filter((node) => isGenerator(graph, node) && !isIdle(graph, node) && graph.neededBy.count(node) === 0);
  if (busy.length === 0) return false;
  const promises = libraryPromises(graph);
  const waiterOf = (node: WaitNode): WaitNode => {
    const task = graph.taskOf(node);
    const isStarter = (each: TaskIndex): boolean => functionCodes.has(tasks.kind[each]) || promises.has(each);
    const child = findAncestor(trace, task, (at) => isStarter(tasks.parent[at]));
    if (child < 0) return -1;
    const [starter, startNs] = [tasks.parent[child], tasks.createdNs.at(child)];
    if (tasks.kind[starter] === taskCode.generator) {
      const parent = graph.ofTask(starter);
      return parent >= 0 && waits.startNs.at(graph.waitOf(parent)) <= startNs ? parent : -1;
    }
    const slice = lastSliceBy(trace, starter, startNs);
    const row = promises.get(starter)?.find((each) => lastSliceBy(trace, starter, pendingPromises.createdNs.at(each)) === slice);
    return row === undefined ? -1 : graph.ofPromise(row);
  };
  for (const [waiter, needs] of Map.groupBy(busy, waiterOf))
    if (waiter >= 0 && graph.needs.count(waiter) === 0) graph.needs.set(waiter, needs);
  return true;
}

/** By their creator: the promises that only a library can settle, unless they stand for an event or have only a `catch`. */
function libraryPromises(graph: WaitGraph): ReadonlyMap<TaskIndex, readonly PendingPromiseIndex[]> {
  const { trace } = graph;
  const { count, source, owner, creator } = trace.pendingPromises;
  const needsResult = (waiter: WaitNode): boolean =>
    graph.isTask(waiter)
      ? factsAt(trace, trace.waits.source[graph.waitOf(waiter)] ?? 0).event === undefined
      : factsAt(trace, source[graph.promiseOf(waiter)] ?? 0).builtin !== 'catch';
  const rows: PendingPromiseIndex[] = [];
  for (let row = 0; row < count; row++) {
    const node = graph.ofPromise(row);
    if (source[row] === 0 && owner[row] < 0 && graph.needs.count(node) === 0 && graph.neededBy.of(node).some(needsResult)) rows.push(row);
  }
  return Map.groupBy(rows, (row) => creator[row]);
}
