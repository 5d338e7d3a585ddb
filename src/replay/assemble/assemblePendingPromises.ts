// Lists the promises that tasks still waited for at the end of a run, and what each of them depends on.

import { taskCode } from '../../model/codes.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { PendingPromiseTable } from '../../model/trace/pendingPromise.ts';
import { isUpToEnd, runOf } from '../../model/trace/runs.ts';
import type { TraceHeader } from '../../model/trace/trace.ts';
import { aggregateModes } from '../../model/vocabulary.ts';
import { PendingPromiseRows } from '../rows/pendingPromiseRows.ts';
import type { RowTables } from '../rows/viewTables.ts';
import type { ThreadTasks } from '../thread/threadTasks.ts';
import type { ThreadPart } from './assembleMetadata.ts';

/** `waiting`: the tasks that await a promise. O(observations + promises). */
export function assemblePendingPromises(
  header: TraceHeader,
  parts: readonly ThreadPart[],
  tables: RowTables,
  waiting: Uint32Array,
): PendingPromiseTable {
  const { tasks, observations } = tables;
  const waitingByThread = parts.map(() => new IntegerColumn());
  for (let at = 0; at < waiting.length; at++) waitingByThread[tasks.thread[waiting[at]]].push(waiting[at]);
  const unawaited = parts.map(({ replay }) => [...replay.resultPromises]);
  for (const each of observations)
    if (each.kind === 'jobReturned' || each.kind === 'leaseRequested' || each.kind === 'webLockReturned')
      unawaited[tasks.thread[each.task]].push(each.promise);
  const rows = new PendingPromiseRows();
  rows.reserve(waiting.length);
  parts.forEach(({ replay }, thread) => {
    if (!isUpToEnd(runOf({ header }, thread))) return;
    const own = waitingByThread[thread].drain();
    const reactions = findReactions(replay);
    if (own.length + unawaited[thread].length + reactions.length > 0) addPending(rows, replay, thread, own, unawaited[thread], reactions);
    freeColumn(own);
  });
  return rows.toTable();
}

type Replay = ThreadPart['replay'];

const maxReactions = 10_000;

function findReactions({ state: { promises }, levels }: Replay): readonly number[] {
  const { site, parent, settleEvent, owner } = promises;
  const found: number[] = [];
  for (let id = levels.level === 'full' ? promises.length - 1 : 0; id > 0 && found.length < maxReactions; id--)
    if (settleEvent[id] < 0 && site[id] !== 0 && owner[id] < 0 && promises.has(parent[id]) && settleEvent[parent[id]] < 0) found.push(id);
  return found.reverse();
}

function addPending(
  rows: PendingPromiseRows,
  replay: Replay,
  thread: number,
  waiting: Uint32Array,
  unawaited: readonly number[],
  reactions: readonly number[],
): void {
  const { promises, tasks, aggregates } = replay.state;
  const isPending = createPendingTest(replay, waiting);
  const first = rows.length;
  const rowOf = new Int32Array(promises.length).fill(-1);
  rows.rowsById.set(thread, rowOf);
  const reach = (id: number): number => {
    if (rowOf[id] < 0) rowOf[id] = rows.add(thread, promises, id);
    return rowOf[id];
  };
  for (const task of waiting) if (isPending(tasks.awaited[task])) rows.addAwait(task, reach(tasks.awaited[task]));
  for (const row of aggregates.losers(isPending).map(reach)) rows.hasLostRace[row] = 1;
  unawaited.filter(isPending).forEach(reach);
  for (const id of reactions) rows.reactions.push(reach(id));
  const followed = findFollowed(replay.state);
  for (let row = first; row < rows.length; row++) {
    const id = rows.id[row];
    const owner = promises.owner[id];
    const aggregate = aggregates.get(id);
    const mode = aggregate && aggregateModes[aggregate.mode];
    for (const need of aggregate?.members ?? [followed.get(owner) ?? promises.parent[id]])
      if (isPending(need)) rows.needs.push(reach(need));
    rows.owner[row] = tasks.kind[owner] === taskCode.promise ? -1 : owner;
    rows.needsEnd[row] = rows.needs.length;
    rows.needsAny[row] = Number(mode === 'race' || mode === 'any');
  }
}

function createPendingTest({ state: { promises, tasks }, levels }: Replay, waiting: Uint32Array): (id: number) => boolean {
  const isAwaited = new Uint8Array(promises.length);
  for (const task of waiting) isAwaited[tasks.awaited[task]] = 1;
  // At level `watch`, any other promise may have settled without a record.
  const isKnown = (id: number): boolean => levels.level === 'full' || isAwaited[id] === 1 || tasks.settleEvent[promises.owner[id]] < 0;
  return (id) => promises.has(id) && promises.settleEvent[id] < 0 && isKnown(id);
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
