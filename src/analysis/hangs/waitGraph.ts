// Builds the wait-for graph of the end of a run, and finds the nodes that can never go on.

import { openWaitOf } from '../../model/taskHistory.ts';
import type { Trace } from '../../model/trace.ts';
import { codeOf, outcomes, taskCodesOf, taskKinds, waitReasons } from '../../model/vocabulary.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { addLocks } from './addLocks.ts';
import { addThreads } from './addThreads.ts';
import { addUnreadPipes } from './addUnreadPipes.ts';
import { addNode, type WaitGraph, type WaitNode } from './waitNode.ts';

const pending = codeOf(outcomes, 'pending');
const root = codeOf(taskKinds, 'root');
const functionCodes = taskCodesOf('function');
const sleeping = codeOf(waitReasons, 'Atomics.wait');

/** Empty while the program runs. O(tasks + pending promises + uses of locks). */
export const waitGraphOf: (trace: Trace) => WaitGraph = oncePerTrace((trace) => {
  const graph: WaitGraph = { nodes: [], byTask: new Map(), byPromise: trace.threads.map(() => new Map()) };
  if (trace.header.ended !== null) addTasks(trace, graph);
  if (graph.nodes.length === 0) return graph;
  addPromises(trace, graph);
  addLocks(trace, graph);
  addThreads(trace, graph);
  addUnreadPipes(trace, graph);
  for (const node of graph.nodes) for (const need of node.needs) need.neededBy.push(node);
  reduceGraph(graph.nodes);
  return graph;
});

/** A pending callback, such as that of a server, is not a mistake. It counts only if it sleeps in `Atomics.wait`. */
function addTasks(trace: Trace, graph: WaitGraph): void {
  const { tasks, waits } = trace;
  for (let task = 0; task < tasks.count; task++) {
    if (tasks.outcome[task] !== pending && tasks.kind[task] !== root) continue;
    const wait = openWaitOf(trace, task);
    // The top-level code of a worker counts as finished before its module runs.
    if (tasks.outcome[task] !== pending && wait < 0) continue;
    if (functionCodes.has(tasks.kind[task]) || waits.reason[wait] === sleeping) addNode(graph, tasks.thread[task], { task, wait });
  }
}

function addPromises({ pendingPromises }: Trace, graph: WaitGraph): void {
  const { byTask, byPromise } = graph;
  for (const node of pendingPromises.map((promise) => addNode(graph, promise.thread, { promise }))) {
    const { owner, needs, needsAny, awaitedBy, thread } = node.promise!;
    const call = byTask.get(owner);
    node.needs = call === undefined ? needs.map((id) => byPromise[thread].get(id)!) : [call];
    node.needsAny = needsAny && needs.length > 0;
    for (const task of awaitedBy) if (byTask.has(task)) byTask.get(task)!.needs = [node];
  }
}

/** Graph reduction (Holt 1972): assumes that everything outside of the graph happens, and frees each node whose needs are then met. */
function reduceGraph(nodes: readonly WaitNode[]): void {
  const missing = new Map<WaitNode, number>();
  const freed = nodes.filter(({ needs, needsAny }) => needs.length === 0 && !needsAny);
  for (const node of freed) {
    node.isStuck = false;
    for (const waiter of node.neededBy) {
      const left = (missing.get(waiter) ?? (waiter.needsAny ? 1 : waiter.needs.length)) - 1;
      missing.set(waiter, left);
      if (left === 0) freed.push(waiter);
    }
  }
}
