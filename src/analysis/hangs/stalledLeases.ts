// Finds the locks and pools that have stopped granting requests, among those whose releases are not recorded.

import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { findPendingPromise } from '../../model/trace/pendingPromise.ts';
import { openWaitOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { factsOfWait } from '../beneath/explainWait.ts';
import { threadHas } from '../coverage.ts';
import { byThread, observationsOf } from '../observations.ts';
import { reachesEnd } from '../traceEnd.ts';
import type { LockObservation } from '../waitGraph/lock.ts';
import { incompleteThreads } from '../waitGraph/lockUses.ts';
import { isOverdue, unfinishedSince } from '../waitGraph/overdue.ts';
import { reachable } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import type { WaitNode } from '../waitGraph/waitNode.ts';
import { findUnsettled } from './findUnsettled.ts';

type Rows = readonly LockObservation[];

export interface StalledLease {
  readonly thread: ThreadIndex;
  /** The requests that no longer wait, and those that do. Neither is empty. */
  readonly served: Rows;
  readonly blocked: Rows;
  readonly behind: readonly WaitNode[];
}

/** O(observations + wait-for graph). */
export function findStalledLeases(trace: Trace): readonly StalledLease[] {
  const leases = observationsOf(trace, 'leaseRequested');
  if (leases.length === 0) return [];

  const grants = byThread(trace, observationsOf(trace, 'leaseGranted'));
  const followed = byThread(trace, observationsOf(trace, 'lockRequested', 'jobQueued'));
  const incomplete = incompleteThreads(trace);
  const graph = waitGraphOf(trace);
  const needed = new Set(
    findUnsettled(trace).flatMap(({ waiting, behind }) => waiting.concat(behind.filter((node) => graph.isTask(node)))),
  );
  return [...byThread(trace, leases)].flatMap(([thread, all]) => {
    if (!reachesEnd(trace, thread) || incomplete.has(thread) || !threadHas(trace, thread, 'level full')) return [];
    // The holder of such a lock need not be a lease.
    const mixed = new Set(followed.get(thread)?.map((row) => row.lock)).add(0);
    const unfinishedNs = unfinishedSince(trace, thread);
    return stalledInThread(trace, thread, all, grants.get(thread) ?? []).filter(({ blocked, behind }) => {
      if (mixed.has(blocked[0].lock) || behind.some((node) => graph.requests.has(node))) return false;
      // A pool that fails to make a resource lacks no release.
      if (factsOfWait(trace, openWaitOf(trace, blocked[0].task)).failures.length > 0) return false;
      return behind.some((node) => needed.has(node)) || unfinishedNs <= blocked.at(-1)!.timeNs;
    });
  });
}

function stalledInThread(trace: Trace, thread: ThreadIndex, requests: Rows, grants: Rows): readonly StalledLease[] {
  const grantsAt = Map.groupBy(grants, (row) => row.source);
  const graph = waitGraphOf(trace);
  const isPending = (id: number): boolean => id === 0 || findPendingPromise(trace.pendingPromises, thread, id) >= 0;
  const waiting = new Set(
    [...Map.groupBy(requests, (row) => row.source)].flatMap(([site, rows]) => {
      const missing = rows.length - (grantsAt.get(site)?.length ?? 0);
      return missing > 0 ? rows.filter((row) => isPending(row.promise)).slice(-missing) : [];
    }),
  );
  const listed = new Set<WaitNode>();
  return [...Map.groupBy(requests, (row) => row.lock).values()].flatMap((rows) => {
    const blocked = rows.filter((row) => waiting.has(row));
    const served = rows.filter((row) => !waiting.has(row) && grantsAt.has(row.source));
    if (blocked.length === 0 || served.length === 0) return [];
    const sinceNs = served.reduce((last, row) => Math.max(last, grantsAt.get(row.source)!.at(-1)!.timeNs), blocked[0].timeNs);
    if (!isOverdue(trace, thread, sinceNs)) return [];
    const promises = blocked.map((row) => graph.ofPromiseId(thread, row.promise)).filter((node) => node >= 0);
    return [{ thread, served, blocked, behind: reachable(promises, (node) => graph.neededBy.of(node), listed) }];
  });
}
