// Finds the requests for a mutex that were made while another one was held.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { type Lock, type LockUse, never } from '../../hangs/lock.ts';
import { isMutex } from '../../hangs/lockFacts.ts';
import { locksOf } from '../../hangs/lockUses.ts';

export interface LockOrder {
  readonly first: LockUse;
  readonly second: LockUse;
  /** All mutexes that were held at the request of the second one. */
  readonly held: readonly Lock[];
  /** The task that made this request, followed by the callers that awaited it. */
  readonly callers: readonly TaskIndex[];
}

const maxCallers = 16;
const maxHeld = 8;

/** O(uses log uses). */
export function findLockOrders(trace: Trace): readonly LockOrder[] {
  const locks = locksOf(trace);
  const mutexes = locks.length < 2 ? [] : locks.filter((lock) => isMutex(trace, lock));
  if (mutexes.length < 2) return [];
  const uses = mutexes.flatMap((lock) => lock.uses.filter(({ releasedNs, kind }) => releasedNs < never && kind !== 'callback'));
  const byHolder = Map.groupBy(uses, ({ holder }) => holder);
  for (const own of byHolder.values()) own.sort((a, b) => a.grantedNs - b.grantedNs);
  return uses.flatMap((second) => {
    const callers = callersOf(trace, second.requester, byHolder);
    const holds = callers.flatMap((task) => heldDuring(byHolder.get(task) ?? [], second));
    const held = holds.map(({ lock }) => lock);
    return holds.map((first) => ({ first, second, held, callers }));
  });
}

/** Those of one task's holds that lasted from the request of `use` until it was granted. */
function heldDuring(holds: readonly LockUse[], use: LockUse): readonly LockUse[] {
  const end = countBefore(holds.length, (at) => holds[at].grantedNs <= use.requestedNs);
  return holds.slice(Math.max(0, end - maxHeld), end).filter(({ lock, releasedNs }) => lock !== use.lock && releasedNs > use.grantedNs);
}

function callersOf(trace: Trace, task: TaskIndex, byHolder: ReadonlyMap<TaskIndex, readonly LockUse[]>): readonly TaskIndex[] {
  const callers: TaskIndex[] = [];
  for (let at = task; at >= 0 && callers.length < maxCallers; ) {
    callers.push(at);
    at =
      byHolder
        .get(at)
        ?.slice(0, maxHeld)
        .find(({ kind }) => kind === 'job')?.requester ?? awaitingParentOf(trace, at);
  }
  return callers;
}

function awaitingParentOf(trace: Trace, task: TaskIndex): TaskIndex {
  const { tasks, waits } = trace;
  const own = tasks.parent[task] < 0 ? [] : waitsOf(trace, tasks.parent[task]);
  const wait = own[countBefore(own.length, (at) => waits.endNs.at(own[at]) <= tasks.createdNs.at(task))];
  return waits.awaited[wait] === task ? tasks.parent[task] : -1;
}
