// Finds the locks and pools that have stopped granting requests, among those whose releases are not recorded.

import type { ObservationIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { findPendingPromise } from '../../model/trace/pendingPromise.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { reachesEnd } from '../traceEnd.ts';
import { findUnsettled } from './findUnsettled.ts';
import { incompleteThreads } from './lockUses.ts';
import { isOverdue, unfinishedSince } from './overdue.ts';
import { reachable } from './reachable.ts';
import { waitGraphOf } from './waitGraph.ts';
import type { WaitNode } from './waitNode.ts';

type Rows = readonly ObservationIndex[];

export interface StalledLease {
  readonly thread: ThreadIndex;
  /** The requests that no longer wait, and those that do. Neither is empty. */
  readonly served: Rows;
  readonly blocked: Rows;
  readonly behind: readonly WaitNode[];
}

/** O(observations + wait-for graph). */
export function findStalledLeases(trace: Trace): readonly StalledLease[] {
  const { header, observations, tasks } = trace;
  const leases = observationsOf(trace, 'leaseRequested');
  if (leases.length === 0 || !reachesEnd(header) || header.level !== 'full') return [];
  const byThread = (rows: Rows) => Map.groupBy(rows, (row) => tasks.thread[observations.task[row]]);
  const grants = byThread(observationsOf(trace, 'leaseGranted'));
  const followed = byThread(observationsOf(trace, 'lockRequested', 'jobQueued'));
  const incomplete = incompleteThreads(trace);
  const graph = waitGraphOf(trace);
  const needed = new Set(
    findUnsettled(trace).flatMap(({ waiting, behind }) => waiting.concat(behind.filter((node) => graph.isTask(node)))),
  );
  return [...byThread(leases)].flatMap(([thread, all]) => {
    if (incomplete.has(thread)) return [];
    // The holder of such a lock need not be a lease.
    const mixed = new Set(followed.get(thread)?.map((row) => observations.object[row])).add(0);
    const unfinishedNs = unfinishedSince(trace, thread);
    return stalledInThread(trace, thread, all, grants.get(thread) ?? []).filter(({ blocked, behind }) => {
      if (mixed.has(observations.object[blocked[0]]) || behind.some((node) => graph.requests.has(node))) return false;
      return behind.some((node) => needed.has(node)) || unfinishedNs <= observations.timeNs.at(blocked.at(-1)!);
    });
  });
}

function stalledInThread(trace: Trace, thread: ThreadIndex, requests: Rows, grants: Rows): readonly StalledLease[] {
  const { source, object, value, timeNs } = trace.observations;
  const grantsAt = Map.groupBy(grants, (row) => source[row]);
  const graph = waitGraphOf(trace);
  const isPending = (id: number): boolean => id === 0 || findPendingPromise(trace.pendingPromises, thread, id) >= 0;
  const waiting = new Set(
    [...Map.groupBy(requests, (row) => source[row])].flatMap(([site, rows]) => {
      const missing = rows.length - (grantsAt.get(site)?.length ?? 0);
      return missing > 0 ? rows.filter((row) => isPending(value[row])).slice(-missing) : [];
    }),
  );
  const listed = new Set<WaitNode>();
  return [...Map.groupBy(requests, (row) => object[row]).values()].flatMap((rows) => {
    const blocked = rows.filter((row) => waiting.has(row));
    const served = rows.filter((row) => !waiting.has(row) && grantsAt.has(source[row]));
    if (blocked.length === 0 || served.length === 0) return [];
    const sinceNs = served.reduce((last, row) => Math.max(last, timeNs.at(grantsAt.get(source[row])!.at(-1)!)), timeNs.at(blocked[0]));
    if (!isOverdue(trace, thread, sinceNs)) return [];
    const promises = blocked.map((row) => graph.ofPromiseId(thread, value[row])).filter((node) => node >= 0);
    return [{ thread, served, blocked, behind: reachable(promises, (node) => graph.neededBy.of(node), listed) }];
  });
}
