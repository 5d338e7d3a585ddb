// Adds to the wait-for graph who waits for a generator. No promise says that, because its driver keeps its own books.
//
//   await run(main)              presumed to need `main`, if that starts within a library's `new Promise`, or such a promise is awaited next
//   main:  yield all(jobs)       presumed to need each `job` that has started during this wait, unless that is idle
//   job:   yield* acquire()      needs that call
//
// A library drops a generator that fails or is interrupted. Its parent has then gone on, so nothing needs it.

import { functionCodes, reasonCode, taskCode } from '../../model/codes.ts';
import { isLibraryDriver } from '../../model/kinds/drivers.ts';
import type { PendingPromiseIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { lastSliceBy } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findAncestor } from '../ancestors.ts';
import { driverOf } from '../drivers.ts';
import { reachable } from './reachable.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

export function isGenerator(graph: WaitGraph, node: WaitNode): boolean {
  return graph.isTask(node) && graph.trace.tasks.kind[graph.taskOf(node)] === taskCode.generator;
}

/** Whether a generator that no call waits for was meant to go on: the user's scheduler runs it, or a promise stands for it. */
export function isExpectedToEnd(graph: WaitGraph, node: WaitNode): boolean {
  return !isIdle(graph, node) && (driverOf(graph.trace, graph.taskOf(node)) === 'scheduler' || graph.neededBy.count(node) > 0);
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

/** These edges must not close a cycle, so they are added after the search for deadlocks. Returns whether there may be any. */
export function addPresumedWaiters(graph: WaitGraph): boolean {
  const busy = graph.tasks.filter((node) => isGenerator(graph, node) && !isIdle(graph, node) && graph.neededBy.count(node) === 0);
  if (busy.length === 0) return false;
  const { count, creator } = graph.trace.pendingPromises;
  const rows = Array.from({ length: count }, (_, row) => row).filter((row) => isOfLibrary(graph, graph.ofPromise(row)));
  const byCreator = Map.groupBy(rows, (row) => creator[row]);
  for (const [waiter, needs] of Map.groupBy(busy, (node) => waiterOf(graph, graph.taskOf(node), byCreator)))
    if (waiter >= 0 && graph.needs.count(waiter) === 0) graph.needs.set(waiter, needs);
  return true;
}

/** Whether it is a promise that only a library can settle. */
function isOfLibrary(graph: WaitGraph, node: WaitNode): boolean {
  const { source, owner } = graph.trace.pendingPromises;
  const row = node < 0 ? -1 : graph.promiseOf(node);
  return row >= 0 && source[row] === 0 && owner[row] < 0 && graph.needs.count(node) === 0;
}

/** `promises`: those of libraries, by their creator. Returns −1 if nothing is known to wait for the generator. */
function waiterOf(graph: WaitGraph, task: TaskIndex, promises: ReadonlyMap<TaskIndex, readonly PendingPromiseIndex[]>): WaitNode {
  const { trace } = graph;
  const { tasks, waits, slices, pendingPromises } = trace;
  const child = findAncestor(trace, task, (at) => functionCodes.has(tasks.kind[tasks.parent[at]]) || promises.has(tasks.parent[at]));
  if (child < 0) return -1;
  const [starter, startNs] = [tasks.parent[child], tasks.createdNs.at(child)];
  const node = graph.ofTask(starter);
  const wait = node < 0 ? -1 : graph.waitOf(node);
  if (tasks.kind[starter] === taskCode.generator) return wait >= 0 && waits.startNs.at(wait) <= startNs ? node : -1;
  const driver = driverOf(trace, task);
  if (!isLibraryDriver(driver)) return -1;
  const slice = lastSliceBy(trace, starter, startNs);
  const isJustBefore = (row: PendingPromiseIndex): boolean =>
    pendingPromises.createdNs.at(row) >= slices.startNs.at(slice) && pendingPromises.createdNs.at(row) <= startNs;
  const before = (promises.get(starter) ?? [])
    .filter(isJustBefore)
    .sort((a, b) => pendingPromises.createdNs.at(b) - pendingPromises.createdNs.at(a));
  const result = driver !== 'promise' || before.length === 0 ? -1 : graph.ofPromise(before[0]);
  if (wait < 0 || slice !== tasks.lastSlice[starter] || factsAt(trace, waits.source[wait]).event !== undefined) return result;
  const awaited = reachable(graph.needs.of(node), (each) => (graph.isTask(each) ? [] : graph.needs.of(each)), new Set());
  return awaited.includes(result) ? result : (awaited.find((each) => isOfLibrary(graph, each)) ?? result);
}
