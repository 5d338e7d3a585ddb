// Builds the wait-for graph of the end of a run, and finds the nodes that can never go on.

import { openWaitOf } from '../../model/taskHistory.ts';
import type { Trace } from '../../model/trace.ts';
import { codeOf, outcomes, taskCodesOf, taskKinds, waitReasons } from '../../model/vocabulary.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { addLocks } from './addLocks.ts';
import { addThreads } from './addThreads.ts';
import { addUnreadPipes } from './addUnreadPipes.ts';
import { NodeMap } from './nodeCollections.ts';
import { addNode, type WaitGraph, type WaitNode } from './waitNode.ts';

const pending = codeOf(outcomes, 'pending');
const root = codeOf(taskKinds, 'root');
const functionCodes = taskCodesOf('function');
const sleeping = codeOf(waitReasons, 'Atomics.wait');

/** Empty while the program runs. O(tasks + pending promises + uses of locks). */
export const waitGraphOf: (trace: Trace) => WaitGraph = oncePerTrace((trace) => {
  const graph: WaitGraph = { nodes: [], byTask: new NodeMap(), byPromise: trace.threads.map(() => new NodeMap()) };
  if (trace.header.ended !== null) addTasks(trace, graph);
  if (graph.nodes.length === 0) return graph;
  addPromises(trace, graph);
  addLocks(trace, graph);
  addThreads(trace, graph);
  addUnreadPipes(trace, graph);
  linkWaiters(graph.nodes);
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

/** Fills `neededBy`. The lists have their exact lengths, because one that grows reserves room for 17 items. */
function linkWaiters(nodes: readonly WaitNode[]): void {
  const counts = new Uint32Array(nodes.length);
  for (const { needs } of nodes) for (const { index } of needs) counts[index]++;
  const lists = nodes.map(({ index }) => (counts[index] === 0 ? null : new Array<WaitNode>(counts[index])));
  for (const node of nodes)
    for (const need of node.needs) {
      const list = lists[need.index]!;
      list[list.length - counts[need.index]--] = node;
      need.neededBy = list;
    }
}

/** Graph reduction (Holt 1972): assumes that everything outside of the graph happens, and frees each node whose needs are then met. */
function reduceGraph(nodes: readonly WaitNode[]): void {
  const missing = new Int32Array(nodes.length).map((_, at) => (nodes[at].needsAny ? 1 : nodes[at].needs.length));
  const freed = nodes.filter(({ needs, needsAny }) => needs.length === 0 && !needsAny);
  for (const node of freed) {
    node.isStuck = false;
    for (const waiter of node.neededBy) if (--missing[waiter.index] === 0) freed.push(waiter);
  }
}
