// Adds locks to the wait-for graph: a waiter needs the lock, and the lock needs any of its holders.

import type { Trace } from '../../model/trace/trace.ts';
import { nameOfSource } from './describeWaits.ts';
import { type Lock, type LockUse, never } from './lock.ts';
import { isLeaked, isMutex, peakHolders, waitOfRequest } from './lockFacts.ts';
import { locksOf } from './lockUses.ts';
import { isOverdue, longWaitNs } from './overdue.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';
import { findWorkerQueues } from './workerQueues.ts';

/** A pool may be opening another connection, but a mutex has no reason to take long. */
const longMutexWaitNs = 1e8;
const closesPool = /\.(?:end|drain)\(\)$/;

export function addLocks(trace: Trace, graph: WaitGraph): void {
  for (const lock of locksOf(trace).concat(findWorkerQueues(trace))) {
    const nodeOf = (promise: number): WaitNode => graph.ofPromiseId(lock.thread, promise);
    const holds = lock.uses.filter((use) => (use.grantedNs < never && use.releasedNs === never) || nodeOf(use.result) >= 0);
    for (const hold of holds) {
      const call = nodeOf(hold.promise);
      const job = holderOf(graph, hold);
      if (call >= 0 && graph.needs.count(call) === 0 && job >= 0) graph.needs.set(call, [job]);
    }
    const requests = lock.uses.filter((use) => use.grantedNs === never && waiterOf(trace, graph, use) >= 0);
    if (isExhausted(trace, lock, holds, requests)) addLock(trace, graph, holds, requests);
  }
}

function addLock(trace: Trace, graph: WaitGraph, holds: readonly LockUse[], requests: readonly LockUse[]): void {
  const node = graph.add(holds[0].lock.thread);
  const holders = holds.map((hold) => (hold.kind === 'callback' ? -1 : holderOf(graph, hold))).filter((holder) => holder >= 0);
  graph.holds.set(node, holds);
  graph.needs.set(node, holders);
  graph.needsAny.add(node);
  for (const request of requests) {
    const waiter = waiterOf(trace, graph, request);
    graph.requests.set(waiter, request);
    graph.needs.set(waiter, [node]);
  }
}

/** Whether only a release can end the requests. The capacity of a lock is unknown, but at least its largest number of holders. */
function isExhausted(trace: Trace, lock: Lock, holds: readonly LockUse[], requests: readonly LockUse[]): boolean {
  if (holds.length === 0 || requests.length === 0) return false;
  const needsAll = requests.every(({ source }) => closesPool.test(nameOfSource(trace, source)));
  if (!needsAll && holds.length < peakHolders(lock)) return false;
  if (trace.threads[lock.thread].isFinished) return true;
  if (holds.some(({ kind }) => kind === 'callback')) return false;
  // A query that has got its connection looks like one that waits for it.
  if (requests.every(({ kind }) => kind === 'internal') && !holds.every((hold) => isLeaked(trace, hold))) return false;
  const sinceNs = lock.uses.reduce(
    (last, { grantedNs }) => (grantedNs < never ? Math.max(last, grantedNs) : last),
    requests[0].requestedNs,
  );
  return isOverdue(trace, lock.thread, sinceNs, isMutex(trace, lock) ? longMutexWaitNs : longWaitNs);
}

function holderOf(graph: WaitGraph, { holder, lock, result }: LockUse): WaitNode {
  return graph.ofTask(holder) >= 0 ? graph.ofTask(holder) : graph.ofPromiseId(lock.thread, result);
}

function waiterOf(trace: Trace, graph: WaitGraph, use: LockUse): WaitNode {
  if (use.kind === 'job') return graph.ofPromiseId(use.lock.thread, use.promise);
  const node = graph.ofTask(use.requester);
  const wait = node < 0 ? -1 : graph.waitOf(node);
  return wait >= 0 && Number.isNaN(trace.waits.readyNs.at(wait)) && wait === waitOfRequest(trace, use) ? node : -1;
}
