// Builds the wait-for graph of the end of a trace, and finds the nodes that can never go on.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { anyRunReachesEnd } from '../traceEnd.ts';
import { addCellLocks } from './addCellLocks.ts';
import { addForwardedPromises } from './addForwardedPromises.ts';
import { addDelegations, addPresumedWaiters } from './addGenerators.ts';
import { addLocks } from './addLocks.ts';
import { addRemoteCalls } from './addRemoteCalls.ts';
import { addSettlingJobs } from './addSettlingJobs.ts';
import { addThreads } from './addThreads.ts';
import { addUnreadPipes } from './addUnreadPipes.ts';
import { unfinishedCalls } from './unfinishedCalls.ts';
import { WaitGraph, type WaitNode } from './waitNode.ts';

/** Empty for an earlier part of a run. O(tasks + pending promises + uses of locks). */
export const waitGraphOf: (trace: Trace) => WaitGraph = oncePerTrace((trace) => {
  const graph = new WaitGraph(trace);
  if (!anyRunReachesEnd(trace)) return graph;
  for (const { task, wait } of unfinishedCalls(trace, Number.POSITIVE_INFINITY)) graph.add(trace.tasks.thread[task], task, wait);
  // Jobs that use only `then` can wait for each other without a pending task.
  if (graph.size === 0 && (trace.pendingPromises.count === 0 || observationsOf(trace, 'jobReturned').length === 0)) return graph;
  addPromises(trace, graph);
  addDelegations(trace, graph);
  addLocks(trace, graph);
  addSettlingJobs(trace, graph);
  addForwardedPromises(trace, graph);
  addCellLocks(trace, graph);
  addThreads(trace, graph);
  addUnreadPipes(trace, graph);
  const answers = addRemoteCalls(trace, graph);
  graph.neededBy = graph.needs.reversed();
  graph.stuck = findStuck(graph);
  for (const answer of answers.filter((each) => !graph.stuck.has(each))) {
    graph.needs.set(answer, []);
    graph.needsAny.delete(answer);
  }
  if (answers.length > 0) graph.neededBy = graph.needs.reversed();
  if (addPresumedWaiters(graph)) graph.neededBy = graph.needs.reversed();
  return graph;
});

function addPromises({ pendingPromises }: Trace, graph: WaitGraph): void {
  const { count, owner, needs, needsEnd, needsAny, awaits } = pendingPromises;
  graph.addPromises();
  for (let row = 0, need = 0; row < count; row++) {
    const promises: WaitNode[] = [];
    for (; need < needsEnd[row]; need++) promises.push(graph.ofPromise(needs[need]));
    const call = graph.ofTask(owner[row]);
    graph.needs.set(graph.ofPromise(row), call < 0 ? promises : [call]);
    if (needsAny[row] === 1 && promises.length > 0) graph.needsAny.add(graph.ofPromise(row));
  }
  awaits.task.forEach((task, at) => {
    if (graph.ofTask(task) >= 0) graph.needs.set(graph.ofTask(task), [graph.ofPromise(awaits.promise[at])]);
  });
}

/**
 * Graph reduction (Holt 1972): assumes that everything outside of the graph happens, and frees each node whose needs are then met.
 *
 *     a needs b     b needs nothing in the graph, such as a timer     b is freed, and then a
 *     c needs d     d needs c                                         neither is ever freed
 *     e needs all of a and c                                          stuck behind that cycle; with `any`, a would have freed it
 */
function findStuck({ size, needs, needsAny, neededBy }: WaitGraph): ReadonlySet<WaitNode> {
  const missing = new Int32Array(size);
  const freed = new Int32Array(size);
  let freedCount = 0;
  for (let node = 0; node < size; node++) {
    missing[node] = needsAny.has(node) ? 1 : needs.count(node);
    if (missing[node] === 0) freed[freedCount++] = node;
  }
  for (let at = 0; at < freedCount; at++)
    for (const waiter of neededBy.of(freed[at])) if (--missing[waiter] === 0) freed[freedCount++] = waiter;
  const stuck = new Set<WaitNode>();
  for (let node = 0; node < size; node++) if (missing[node] > 0) stuck.add(node);
  for (const column of [missing, freed]) freeColumn(column);
  return stuck;
}
