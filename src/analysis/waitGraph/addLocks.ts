// Adds locks to the wait-for graph: a waiter needs the lock, and the lock needs any of its holders.

import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { hasOutlivedParent } from '../drivers.ts';
import { observationsOf } from '../observations.ts';
import { hasExitedBefore } from './addCellLocks.ts';
import { wereBlockedAtExit } from './blockedAtExit.ts';
import type { LockObservation } from './lock.ts';
import { type Lock, type LockUse, never } from './lock.ts';
import { isLeaked, isMutex, peakHolders, threadOfUse, waitOfRequest } from './lockFacts.ts';
import { addUse, incompleteThreads, locksOf } from './lockUses.ts';
import { isOverdue, longWaitNs } from './overdue.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

/** A pool may be opening another connection, but a mutex has no reason to take long. */
const longMutexWaitNs = 1e8;

export function addLocks(trace: Trace, graph: WaitGraph): void {
  for (const lock of locksOf(trace).concat(findWorkerQueues(trace))) {
    const nodeOf = (use: LockUse, promise: number): WaitNode => graph.ofPromiseId(threadOfUse(trace, use), promise);
    const isWebLock = lock.isMutex !== undefined;
    const holds = lock.uses.filter(
      (use) => (use.grantedNs < never && use.releasedNs === never) || (!isWebLock && nodeOf(use, use.result) >= 0),
    );
    for (const hold of holds) {
      const call = nodeOf(hold, hold.promise);
      const job = holderOf(graph, hold);
      if (call >= 0 && graph.needs.count(call) === 0 && job >= 0) graph.needs.set(call, [job]);
    }
    const requests = lock.uses.filter((use) => use.grantedNs === never && waiterOf(trace, graph, use) >= 0);
    if (isWebLock) addWebLock(trace, graph, holds, requests);
    else if (isExhausted(trace, lock, holds, requests)) addLock(trace, graph, holds, requests);
  }
}

/** Requests are served in order, so even a shared one that waits needs all holders. */
function addWebLock(trace: Trace, graph: WaitGraph, holds: readonly LockUse[], requests: readonly LockUse[]): void {
  const lasting = requests.filter((use) =>
    isOverdue(trace, threadOfUse(trace, use), use.requestedNs, use.mayGiveUp ? never : longMutexWaitNs),
  );
  if (holds.length === 0 || lasting.length === 0) return;
  const living = holds.filter((hold) => !hasExitedBefore(trace, threadOfUse(trace, hold), threadOfUse(trace, lasting[0])));
  if (living.length > 0) graph.needsAny.delete(addLock(trace, graph, living, lasting));
  // Node.js does not always wake the requests that wait when a holder exits.
  else graph.needs.set(addLock(trace, graph, holds.slice(-1), lasting), []);
}

function addLock(trace: Trace, graph: WaitGraph, holds: readonly LockUse[], requests: readonly LockUse[]): WaitNode {
  const node = graph.add(threadOfUse(trace, holds[0]));
  const holders = holds.map((hold) => (hold.kind === 'callback' ? -1 : holderOf(graph, hold))).filter((holder) => holder >= 0);
  graph.holds.set(node, holds);
  graph.needs.set(node, holders);
  graph.needsAny.add(node);
  for (const request of requests) {
    const waiter = waiterOf(trace, graph, request);
    graph.requests.set(waiter, request);
    graph.needs.set(waiter, [node]);
  }
  return node;
}

/** Whether only a release can end the requests. The capacity of a lock is unknown, but at least its largest number of holders. */
function isExhausted(trace: Trace, lock: Lock, holds: readonly LockUse[], requests: readonly LockUse[]): boolean {
  if (holds.length === 0 || requests.length === 0) return false;
  const needsAll = requests.every(({ source }) => trace.sources.facts[source].lockMethod === 'close');
  if (!needsAll && holds.length < peakHolders(lock)) return false;
  if (trace.threads[lock.thread].isFinished) return true;
  if (holds.some(({ kind }) => kind === 'callback')) return false;
  // A query that has got its connection looks like one that waits for it.
  if (requests.every(({ kind }) => kind === 'internal') && !holds.every((hold) => isLeaked(trace, hold))) return false;
  const sinceNs = lock.uses.reduce(
    (last, { grantedNs }) => (grantedNs < never ? Math.max(last, grantedNs) : last),
    requests[0].requestedNs,
  );
  if (!isMutex(trace, lock)) return isOverdue(trace, lock.thread, sinceNs, longWaitNs);
  return isOverdue(trace, lock.thread, sinceNs, longMutexWaitNs) || wereBlockedAtExit(trace, lock.thread, requests, sinceNs);
}

export function holderOf(graph: WaitGraph, use: LockUse): WaitNode {
  return graph.ofTask(use.holder) >= 0 ? graph.ofTask(use.holder) : graph.ofPromiseId(threadOfUse(graph.trace, use), use.result);
}

function waiterOf(trace: Trace, graph: WaitGraph, use: LockUse): WaitNode {
  if (use.kind === 'job') return graph.ofPromiseId(threadOfUse(trace, use), use.promise);
  const node = hasOutlivedParent(trace, use.requester) ? -1 : graph.ofTask(use.requester);
  const wait = node < 0 ? -1 : graph.waitOf(node);
  return wait >= 0 && Number.isNaN(trace.waits.readyNs.at(wait)) && wait === waitOfRequest(trace, use) ? node : -1;
}

/**
 * Treats a queue as a lock if its worker function waits for jobs of the same queue. Each call of that function holds a slot. Which call
 * runs which job is unknown, so no request counts as granted: a pending one needs any of the calls. O(tasks).
 */
function findWorkerQueues(trace: Trace): readonly Lock[] {
  const { tasks } = trace;
  const rows = observationsOf(trace, 'nestedJobQueued').filter((row) => taskKinds[tasks.kind[row.task]] === 'async function');
  if (rows.length === 0) return [];
  const functionOf = (task: TaskIndex): number => tasks.thread[task] * trace.sources.count + tasks.source[task];
  const requests = Map.groupBy(rows, (row) => functionOf(row.task));
  const queues = new Map(Array.from(requests, ([worker, own]) => [worker, createQueue(trace, own)]));
  for (let task = 0; task < tasks.count; task++) {
    const uses = queues.get(functionOf(task))?.uses;
    uses?.push(slotOf(trace, task, uses[0]));
  }
  const incomplete = incompleteThreads(trace);
  for (const { uses } of queues.values()) uses.sort((a, b) => a.requestedNs - b.requestedNs);
  return [...queues.values()].filter(({ thread }) => !incomplete.has(thread));
}

function createQueue(trace: Trace, requests: readonly LockObservation[]): Lock {
  const lock: Lock = { thread: trace.tasks.thread[requests[0].task], uses: [] };
  for (const row of requests) addUse(row, lock, 'job');
  return lock;
}

function slotOf({ tasks }: Trace, holder: TaskIndex, request: LockUse): LockUse {
  const grantedNs = tasks.createdNs.at(holder);
  const releasedNs = tasks.settledNs.at(holder) || never;
  return { ...request, requester: holder, holder, promise: 0, requestedNs: grantedNs, grantedNs, releasedNs };
}
