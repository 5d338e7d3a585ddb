// Adds waits between threads and processes to the wait-for graph: a blocked thread needs any of the threads that could wake it.

import type { ThreadIndex } from '../../model/indexes.ts';
import type { Trace } from '../../model/trace.ts';
import { waitReasons } from '../../model/vocabulary.ts';
import { awaitedEventOf, isLooping } from './describeWaits.ts';
import { isOverdue } from './overdue.ts';
import { threadStatesOf } from './threadStates.ts';
import { addNode, reachable, type WaitGraph, type WaitNode } from './waitNode.ts';

const fromOtherThread = /^(?:message|exit)$/;
/** The end of a killed thread is its last sample, which can be this long before the end of the run. */
export const sameEndNs: number = 2e9;

export function addThreads(trace: Trace, graph: WaitGraph): void {
  const { threads, header } = trace;
  if (threads.length < 2) return;
  const alive = [...threads.keys()].filter((at) => !threads[at].isFinished && header.durationNs - threads[at].endNs < sameEndNs);
  if (alive.length < 2) return;
  const blocked = findBlocked(trace, graph, alive);
  const outside = addNode(graph, 0, {});
  const nodeOf = (thread: ThreadIndex): WaitNode => blocked.get(thread) ?? outside;
  const children = Map.groupBy(alive, (thread) => threads[thread].creator);
  const isAlive = new Set(alive);
  const peersOf = (thread: ThreadIndex): readonly ThreadIndex[] =>
    (children.get(thread) ?? []).concat(threads[thread].creator).filter((peer) => isAlive.has(peer));
  const links = Array.from(blocked, ([thread, node]) => {
    const peers = peersOf(thread).filter((peer) => !isAsleep(trace, node) || threads[peer].pid === threads[thread].pid);
    return { node, peers: peers.map(nodeOf) };
  });
  // A thread whose peer may go on keeps its own needs, which say more about its wait.
  const byNode = new Map(links.map(({ node, peers }) => [node, peers]));
  const open = links.filter(({ peers }) => peers.length === 0 || peers.includes(outside)).map(({ node }) => node);
  const mayGoOn = new Set(reachable(open, (node) => byNode.get(node) ?? []));
  const stuck = links.filter(({ node }) => !mayGoOn.has(node));
  for (const { node, peers } of stuck) Object.assign(node, { needs: peers, needsAny: true });
}

export function isAsleep({ waits }: Trace, { wait }: WaitNode): boolean {
  return waitReasons[waits.reason[wait]] === 'Atomics.wait';
}

/** By thread that only another thread can wake: the task that waits for this. */
function findBlocked(trace: Trace, graph: WaitGraph, alive: readonly ThreadIndex[]): ReadonlyMap<ThreadIndex, WaitNode> {
  const byThread = Map.groupBy(graph.byTask.values(), ({ thread }) => thread);
  const blocked = new Map<ThreadIndex, WaitNode>();
  for (const thread of alive) {
    const own = byThread.get(thread)?.filter(({ wait }) => wait >= 0 && isOverdue(trace, thread, trace.waits.startNs.at(wait))) ?? [];
    const sleeper = own.findLast((each) => isAsleep(trace, each));
    const node = sleeper ?? own.findLast((each) => awaitsOtherThread(trace, each));
    if (node === undefined) continue;
    const { hasOwnWork, timedWait } = threadStatesOf(trace)[thread];
    if (node === sleeper ? node.wait !== timedWait : !hasOwnWork) blocked.set(thread, node);
  }
  return blocked;
}

function awaitsOtherThread(trace: Trace, node: WaitNode): boolean {
  if (fromOtherThread.test(awaitedEventOf(trace, node))) return !isLooping(trace, node);
  return threadStatesOf(trace)[node.thread].unreadSender === node.task;
}
