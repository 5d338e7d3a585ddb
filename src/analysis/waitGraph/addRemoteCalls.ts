// Adds calls of other threads to the wait-for graph: a task that has sent a message needs the call that this message has started.
//
//     main      job ── message ──┐          ┌─→ progress ── message ──┐
//     worker                     └─→ work ──┘ (holds the lock)        └─→ work (waits for the lock)
//
// No record says that the promise of the sender is for the answer. So the caller keeps only the edges that lead to a stuck call.

import type { Trace } from '../../model/trace/trace.ts';
import { sendBehind } from '../attribution/remoteOwners.ts';
import { isOverdue } from './overdue.ts';
import { threadStatesOf } from './threadStates.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

/** A library derives a few promises from that of the answer. */
const maxDerived = 16;

/** @returns the promises that have got needs */
export function addRemoteCalls(trace: Trace, graph: WaitGraph): readonly WaitNode[] {
  const { tasks, events, slices } = trace;
  const calls: { readonly answer: WaitNode; readonly call: WaitNode }[] = [];
  for (const call of trace.threads.length < 2 ? [] : graph.tasks) {
    const task = graph.taskOf(call);
    const send =
      graph.ofTask(tasks.parent[task]) >= 0 && tasks.parent[tasks.parent[task]] >= 0
        ? -1
        : sendBehind(trace, task, tasks.createdNs.at(task));
    const sender = send < 0 ? -1 : events.task[send];
    if (graph.ofTask(sender) < 0 || threadStatesOf(trace)[tasks.thread[sender]].hasOwnWork) continue;
    const [sentNs, resumedNs] = [events.timeNs.at(send), slices.startNs.at(tasks.lastSlice[sender])];
    const answer = firstPromiseOf(graph, graph.ofTask(sender));
    const isOwn = answer >= 0 && trace.pendingPromises.creator[graph.promiseOf(answer)] === sender;
    if (isOwn && sentNs >= resumedNs && isOverdue(trace, tasks.thread[sender], sentNs)) calls.push({ answer, call });
  }
  const byAnswer = Map.groupBy(calls, ({ answer }) => answer);
  for (const [answer, own] of byAnswer) {
    graph.needs.set(
      answer,
      own.map(({ call }) => call),
    );
    graph.needsAny.add(answer);
  }
  return [...byAnswer.keys()];
}

/** The promise without needs from which the awaited one is derived; −1 if there is none. */
function firstPromiseOf(graph: WaitGraph, task: WaitNode): WaitNode {
  for (let node = task, hops = 0; graph.needs.count(node) === 1 && hops < maxDerived; hops++) {
    node = graph.needs.at(node, 0);
    if (graph.promiseOf(node) < 0) break;
    if (graph.needs.count(node) === 0) return node;
  }
  return -1;
}
