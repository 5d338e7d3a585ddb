// Finds the calls that wait for a lock whose holder the trace does not show. Whether they are in a deadlock is unknown.

import type { SourceIndex } from '../../model/trace/indexes.ts';
import { findPendingPromise } from '../../model/trace/pendingPromise.ts';
import { factsAt, nameOfSource } from '../../model/trace/sourceLocation.ts';
import { openWaitOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { hasWord, isWord, namesMutex } from '../../model/words.ts';
import { findAncestor } from '../ancestors.ts';
import { observationsOf } from '../observations.ts';
import { holderOf } from '../waitGraph/addLocks.ts';
import { nameOfTask, sourceOfWait } from '../waitGraph/describeWaits.ts';
import { type LockUse, never } from '../waitGraph/lock.ts';
import { isLeaked, threadOfUse, waitOfRequest } from '../waitGraph/lockFacts.ts';
import { locksOf } from '../waitGraph/lockUses.ts';
import { reachable } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import type { WaitGraph, WaitNode } from '../waitGraph/waitNode.ts';

/** The sites of their requests. A consumer that waits for its next item is not among them. */
export function findUnknownHolders(trace: Trace): readonly SourceIndex[] {
  const graph = waitGraphOf(trace);
  return [...new Set([...waitingLeases(trace), ...waitingRequests(graph), ...unrecognizedRequests(graph)])];
}

/** The release of a lease is never recorded. */
function waitingLeases(trace: Trace): readonly SourceIndex[] {
  const grants = Map.groupBy(observationsOf(trace, 'leaseGranted'), ({ source }) => source);
  const requests = Map.groupBy(observationsOf(trace, 'leaseRequested'), ({ source }) => source);
  return [...requests].flatMap(([source, rows]) => {
    const lacksGrant = rows.length > (grants.get(source)?.length ?? 0);
    const isPending = rows.some(({ task, promise }) =>
      promise === 0 ? openWaitOf(trace, task) >= 0 : findPendingPromise(trace.pendingPromises, trace.tasks.thread[task], promise) >= 0,
    );
    return lacksGrant && isPending ? [source] : [];
  });
}

/** Requests for a lock that a callback releases, or that was taken by a call without probes. */
function waitingRequests(graph: WaitGraph): readonly SourceIndex[] {
  const { trace } = graph;
  return locksOf(trace).flatMap(({ uses }) => {
    const holds = uses.filter((use) => isHeld(graph, use));
    const isKnown = (hold: LockUse): boolean => hold.kind !== 'callback' && (holderOf(graph, hold) >= 0 || isLeaked(trace, hold));
    if (holds.length > 0 && holds.every(isKnown)) return [];
    // Without a holder, `await jobs.take()` is an idle consumer.
    const isForLock = (use: LockUse): boolean => holds.length > 0 || use.kind === 'job' || namesLock(nameOfSource(trace, use.source));
    return uses.filter((use) => use.kind !== 'internal' && isWaiting(graph, use) && isForLock(use)).map(({ source }) => source);
  });
}

function isHeld(graph: WaitGraph, use: LockUse): boolean {
  const isRunningJob = graph.ofPromiseId(threadOfUse(graph.trace, use), use.result) >= 0;
  return isRunningJob || (use.grantedNs < never && use.releasedNs === never);
}

function isWaiting(graph: WaitGraph, use: LockUse): boolean {
  const { trace } = graph;
  if (use.grantedNs < never) return false;
  if (use.kind === 'job') return graph.ofPromiseId(threadOfUse(trace, use), use.promise) >= 0;
  const wait = openWaitOf(trace, use.requester);
  return wait >= 0 && wait === waitOfRequest(trace, use);
}

/** Awaits of a call such as `mutex.runExclusive(importedJob)`, which lead neither to a known lock nor to a job that has started. */
function unrecognizedRequests(graph: WaitGraph): readonly SourceIndex[] {
  const { trace } = graph;
  const isExplanation = (node: WaitNode): boolean =>
    graph.holds.has(node) || (graph.isTask(node) && !namesLock(nameOfTask(trace, graph.taskOf(node))));
  const isExplained = (node: WaitNode): boolean =>
    reachable(graph.needs.of(node), (each) => graph.needs.of(each), new Set()).some(isExplanation);
  // The call that has requested a known lock may wait in further methods of that lock.
  const requesters = new Set(locksOf(trace).flatMap(({ uses }) => uses.filter((use) => isWaiting(graph, use)).map((use) => use.requester)));
  const isInKnownRequest = (node: WaitNode): boolean => findAncestor(trace, graph.taskOf(node), (task) => requesters.has(task)) >= 0;
  const waiting = Array.from(graph.tasks).filter((node) => awaitsLock(graph, node) && !isInKnownRequest(node) && !isExplained(node));
  return waiting.map((node) => sourceOfWait(graph, node));
}

/** `limit` also ends the queries of query builders, but none of them is pending once a thread has run out of work. */
function awaitsLock(graph: WaitGraph, node: WaitNode): boolean {
  const { awaitedName = '' } = factsAt(graph.trace, sourceOfWait(graph, node));
  return namesMutex(awaitedName) || (isWord(awaitedName, 'limiter') && graph.trace.threads[graph.threadOf(node)].isFinished);
}

function namesLock(name: string): boolean {
  return hasWord(name, 'mutex') || hasWord(name, 'pool') || hasWord(name, 'limiter');
}
