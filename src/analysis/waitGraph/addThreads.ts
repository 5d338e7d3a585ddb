// Adds waits between threads and processes to the wait-for graph: a blocked thread needs any of the threads that could wake it.

import { filterRows, groupRows } from '../../model/columns/selectRows.ts';
import type { ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { waitReasons } from '../../model/vocabulary.ts';
import { observationsOf } from '../observations.ts';
import { stopDelayOf } from '../stopDelay.ts';
import { isStillRunning } from '../traceEnd.ts';
import { awaitedEventOf, isLooping } from './describeWaits.ts';
import type { LockUse } from './lock.ts';
import { isOverdue } from './overdue.ts';
import { NodeSet, reachable } from './reachable.ts';
import { threadStatesOf } from './threadStates.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

const fromOtherThread = /^(?:message|exit)$/;
/** The end of a killed thread is its last sample, which can be this long before the end of the run. */
export const sameEndNs: number = 2e9;

export function addThreads(trace: Trace, graph: WaitGraph): void {
  const { threads } = trace;
  if (threads.length < 2) return;
  const alive = livingThreadsOf(trace);
  if (alive.length < 2) return;
  const blocked = findBlocked(trace, graph, alive);
  const outside = graph.add(0);
  const nodeOf = (thread: ThreadIndex): WaitNode => blocked.get(thread) ?? outside;
  const children = Map.groupBy(alive, (thread) => threads[thread].creator);
  const living = new Set(alive);
  const peersOf = (thread: ThreadIndex): readonly ThreadIndex[] =>
    (children.get(thread) ?? []).concat(threads[thread].creator).filter((peer) => living.has(peer));
  const links = Array.from(blocked, ([thread, node]) => {
    const peers = peersOf(thread).filter((peer) => !isAsleep(graph, node) || threads[peer].pid === threads[thread].pid);
    return { node, peers: peers.map(nodeOf) };
  });
  // A thread whose peer may go on keeps its own needs, which say more about its wait.
  const byNode = new Map(links.map(({ node, peers }) => [node, peers]));
  const open = links.filter(({ peers }) => peers.length === 0 || peers.includes(outside)).map(({ node }) => node);
  const mayGoOn = new NodeSet(graph);
  reachable(open, (node) => byNode.get(node) ?? [], mayGoOn);
  for (const { node, peers } of links) {
    const request = requestOf(graph, node);
    if (mayGoOn.has(node) || request?.kind === 'job') continue;
    // The lock stays the first need, because its holder says more than the peers.
    const anyPeer = request === undefined ? node : graph.add(graph.threadOf(node));
    graph.needs.set(node, [...graph.needs.of(node), anyPeer]);
    graph.needs.set(anyPeer, peers);
    graph.needsAny.add(anyPeer);
  }
}

/** Those that still run, or have ended only with their run. */
export function livingThreadsOf(trace: Trace): readonly ThreadIndex[] {
  const delayNs = stopDelayOf(trace);
  return [...trace.threads.keys()].filter((thread) => isAlive(trace, thread, delayNs));
}

function isAlive(trace: Trace, thread: ThreadIndex, delayNs: number): boolean {
  const [run, { isFinished, endNs }] = [runOf(trace, thread), trace.threads[thread]];
  return run.isRunning ? isStillRunning(trace, thread) : !isFinished && run.durationNs - delayNs - endNs < sameEndNs;
}

/** The request for a lock between threads in which a task waits. */
function requestOf(graph: WaitGraph, node: WaitNode): LockUse | undefined {
  const request = graph.requests.get(node) ?? graph.requests.get(graph.needs.at(node, 0));
  return request?.lock.isMutex === undefined ? undefined : request;
}

export function isAsleep(graph: WaitGraph, node: WaitNode): boolean {
  return waitReasons[graph.trace.waits.reason[graph.waitOf(node)]] === 'Atomics.wait';
}

/** By thread that only another thread can wake: the task that waits for this. */
function findBlocked(trace: Trace, graph: WaitGraph, alive: readonly ThreadIndex[]): ReadonlyMap<ThreadIndex, WaitNode> {
  const byThread = groupRows(graph.tasks, (node) => graph.threadOf(node));
  const blocked = new Map<ThreadIndex, WaitNode>();
  const onCells = new Set(
    observationsOf(trace, 'cellAwaited').map(({ task, promise }) => graph.ofPromiseId(trace.tasks.thread[task], promise)),
  );
  onCells.delete(-1);
  for (const thread of alive) {
    const isLong = (wait: WaitIndex): boolean => wait >= 0 && isOverdue(trace, thread, trace.waits.startNs.at(wait));
    const own = [...filterRows(byThread.get(thread) ?? [], (each) => isLong(graph.waitOf(each)))];
    const sleeper = own.findLast((each) => isAsleep(graph, each));
    const node = sleeper ?? own.findLast((each) => onCells.has(graph.needs.at(each, 0)) || awaitsOtherThread(graph, each));
    if (node === undefined) continue;
    const { hasOwnWork, timedWait } = threadStatesOf(trace)[thread];
    if (node === sleeper ? graph.waitOf(node) !== timedWait : !hasOwnWork) blocked.set(thread, node);
  }
  return blocked;
}

function awaitsOtherThread(graph: WaitGraph, node: WaitNode): boolean {
  if (requestOf(graph, node) !== undefined) return true;
  if (fromOtherThread.test(awaitedEventOf(graph, node))) return !isLooping(graph, node);
  return threadStatesOf(graph.trace)[graph.threadOf(node)].unreadSender === graph.taskOf(node);
}
