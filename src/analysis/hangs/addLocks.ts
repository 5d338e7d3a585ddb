// Adds locks to the wait-for graph: a waiter needs the lock, and the lock needs any of its holders.

import type { Trace } from '../../model/trace.ts';
import { nameOfSource } from './describeWaits.ts';
import { type Lock, type LockUse, never } from './lock.ts';
import { isLeaked, isMutex, peakHolders, waitOfRequest } from './lockFacts.ts';
import { locksOf } from './lockUses.ts';
import { isOverdue, longWaitNs } from './overdue.ts';
import { addNode, type WaitGraph, type WaitNode } from './waitNode.ts';
import { findWorkerQueues } from './workerQueues.ts';

/** A pool may be opening another connection, but a mutex has no reason to take long. */
const longMutexWaitNs = 1e8;
const closesPool = /\.(?:end|drain)\(\)$/;

export function addLocks(trace: Trace, graph: WaitGraph): void {
  for (const lock of locksOf(trace).concat(findWorkerQueues(trace))) {
    const promises = graph.byPromise[lock.thread];
    const holds = lock.uses.filter((use) => (use.grantedNs < never && use.releasedNs === never) || promises.has(use.result));
    for (const hold of holds) {
      const call = promises.get(hold.promise);
      const job = holderOf(graph, hold);
      if (call?.needs.length === 0 && job !== undefined) call.needs = [job];
    }
    const requests = lock.uses.filter((use) => use.grantedNs === never && waiterOf(trace, graph, use) !== undefined);
    if (isExhausted(trace, lock, holds, requests)) addLock(trace, graph, holds, requests);
  }
}

function addLock(trace: Trace, graph: WaitGraph, holds: readonly LockUse[], requests: readonly LockUse[]): void {
  const node = addNode(graph, holds[0].lock.thread, { holds });
  node.needs = holds.flatMap((hold) => (hold.kind === 'callback' ? [] : (holderOf(graph, hold) ?? [])));
  node.needsAny = true;
  for (const request of requests) Object.assign(waiterOf(trace, graph, request)!, { request, needs: [node] });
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

function holderOf({ byTask, byPromise }: WaitGraph, { holder, lock, result }: LockUse): WaitNode | undefined {
  return byTask.get(holder) ?? byPromise[lock.thread].get(result);
}

function waiterOf(trace: Trace, { byTask, byPromise }: WaitGraph, use: LockUse): WaitNode | undefined {
  if (use.kind === 'job') return byPromise[use.lock.thread].get(use.promise);
  const node = byTask.get(use.requester);
  const isWaiting = node !== undefined && node.wait >= 0 && Number.isNaN(trace.waits.readyNs.at(node.wait));
  return isWaiting && node.wait === waitOfRequest(trace, use) ? node : undefined;
}
