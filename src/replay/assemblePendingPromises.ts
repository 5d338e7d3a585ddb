// Lists the promises that tasks still waited for at the end of a run, and what each of them depends on.

import { observationKinds } from '../model/kinds/observationKinds.ts';
import type { PendingPromise } from '../model/pendingPromise.ts';
import { aggregateModes, codeOf } from '../model/vocabulary.ts';
import type { ThreadPart } from './assembleMetadata.ts';
import { taskCode } from './codes.ts';
import type { RowTables } from './rows/viewTables.ts';
import type { ThreadTasks } from './threadTasks.ts';

const jobReturned = codeOf(observationKinds, 'jobReturned');
const leaseRequested = codeOf(observationKinds, 'leaseRequested');
const none: readonly number[] = [];

/** `waiting`: the tasks that await a promise. O(observations + promises). */
export function assemblePendingPromises(parts: readonly ThreadPart[], tables: RowTables, waiting: readonly number[]): PendingPromise[] {
  const { tasks, observations } = tables;
  const waitingByThread = Map.groupBy(waiting, (task) => tasks.thread[task]);
  const ofLocks = parts.map((): number[] => []);
  for (let row = 0; row < observations.count; row++) {
    const kind = observations.kind[row];
    if (kind === jobReturned || kind === leaseRequested) ofLocks[tasks.thread[observations.task[row]]].push(observations.value[row]);
  }
  return parts.flatMap(({ replay }, thread) => {
    const own = waitingByThread.get(thread) ?? [];
    return own.length + ofLocks[thread].length === 0 ? [] : listPending(replay, thread, own, ofLocks[thread]);
  });
}

function listPending(
  { state, levels }: ThreadPart['replay'],
  thread: number,
  waiting: readonly number[],
  ofLocks: readonly number[],
): PendingPromise[] {
  const { promises, tasks, aggregates } = state;
  const awaitedBy = groupByAwaited(waiting, tasks.awaited);
  // At level `watch`, any other promise may have settled without a record.
  const isKnown = (id: number): boolean =>
    levels.level === 'full' || awaitedBy[id] !== undefined || tasks.settleEvent[promises.owner[id]] < 0;
  const isPending = (id: number): boolean => promises.has(id) && promises.settleEvent[id] < 0 && isKnown(id);
  const followed = findFollowed(state);
  const losers = new Set(aggregates.losers(isPending));
  const isReached = new Uint8Array(promises.length);
  const reached: number[] = [];
  const reach = (id: number): void => {
    if (isReached[id] === 0 && isPending(id)) reached.push(id);
    isReached[id] = 1;
  };
  for (const ids of [waiting.map((task) => tasks.awaited[task]), losers, ofLocks]) ids.forEach(reach);
  const list: PendingPromise[] = [];
  for (const id of reached) {
    const owner = promises.owner[id];
    const aggregate = aggregates.get(id);
    const mode = aggregate && aggregateModes[aggregate.mode];
    const needs = (aggregate?.members ?? [followed.get(owner) ?? promises.parent[id]]).filter(isPending);
    needs.forEach(reach);
    list.push({
      thread,
      id,
      creator: promises.creator[id],
      source: promises.site[id],
      createdNs: promises.createdNs[id],
      owner: tasks.kind[owner] === taskCode.promise ? -1 : owner,
      // A filtered list has room for at least 17 items.
      needs: needs.length === 0 ? none : needs.slice(),
      needsAny: mode === 'race' || mode === 'any',
      hasLostRace: losers.has(id),
      awaitedBy: awaitedBy[id] ?? none,
    });
  }
  return list;
}

/** By promise. Much faster and smaller than `Map.groupBy`, because most promises have one task. */
function groupByAwaited(waiting: readonly number[], awaited: Int32Array): readonly (readonly number[] | undefined)[] {
  const groups: number[][] = [];
  for (const task of waiting) {
    if (groups[awaited[task]] === undefined) groups[awaited[task]] = [task];
    else groups[awaited[task]].push(task);
  }
  return groups;
}

/** By reaction: the promise that its own promise was resolved with. V8 calls `then` on that one as the last step of the reaction. */
function findFollowed({ promises, tasks }: ThreadTasks): ReadonlyMap<number, number> {
  const { settleEvent, parent, creator, site } = promises;
  const followed = new Map<number, number>();
  for (let id = 1; id < promises.length; id++) {
    if (settleEvent[id] < 0 && site[id] === 0 && tasks.kind[creator[id]] === taskCode.promise) followed.set(creator[id], parent[id]);
  }
  return followed;
}
