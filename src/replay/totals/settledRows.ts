// Removes tasks and promises that have settled, so that the memory for the totals of a run does not grow with its length.
//
// Later records can still refer to a removed promise, for example to await it. For that, it is enough to know that it has settled.
// If a record needs more than that, or if the thread has stalls, the thread is replayed again, up to three times in all.

import { outcomeCode } from '../../model/codes.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import { countInPlace } from '../rows/growableColumns.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import { firstOfGroups } from './compareTasks.ts';
import type { ThreadSums } from './threadSums.ts';

/** Returns the number of tasks and promises at which the settled ones are removed. `kept`: the number after they were last removed. */
export type RowLimit = (kept: number) => number;

export class SettledRows {
  readonly #thread: ThreadSums;
  readonly #limitFor: RowLimit;
  readonly #repeating: Set<number>;
  #limit: number;
  /** Time at the last call of {@link remove}. What settled later may still have reactions that have not run. */
  #lastNs = 0;

  /** `repeating`: async ids of timers and handles that have callbacks after long pauses. Adds those that it finds. */
  constructor(thread: ThreadSums, limitFor: RowLimit, repeating: Set<number>) {
    this.#thread = thread;
    this.#repeating = repeating;
    this.#limitFor = limitFor;
    this.#limit = limitFor(0);
  }

  /** To be called repeatedly. Removes rows if there are many. Amortized O(1) per row. */
  remove(): void {
    const { replay, timers } = this.#thread;
    const { tasks, promises, nowNs } = replay.state;
    const settledBeforeNs = this.#lastNs;
    this.#lastNs = nowNs;
    if (tasks.length + promises.length <= this.#limit) return;
    const first = firstOfGroups(tasks);
    timers.prepare(first);
    replay.forgetResources(settledBeforeNs, this.#repeating, timers);
    const kept = new RowsInUse(this.#thread, first, settledBeforeNs);
    this.#addRemoved(kept.tasks);
    keepRows(this.#thread, kept);
    // A pending timer needs an eighth of the memory of a row. Each call updates all of them, so their number has to count.
    this.#limit = this.#limitFor(tasks.length + promises.length + timers.length / 8);
  }

  #addRemoved(kept: Uint8Array): void {
    const { replay, tasks, removed } = this.#thread;
    const groups = replay.state.groups.list;
    for (let task = 0; task < tasks.length; task++) if (kept[task] === 0) removed.add(tasks, task, groups[tasks.group[task]].resource);
  }
}

function keepRows(thread: ThreadSums, kept: RowsInUse): void {
  const { replay } = thread;
  const { tasks, promises } = replay.state;
  if (promises.removed === 0) promises.removed = Math.max(0, kept.promises.indexOf(0));
  kept.promises[promises.removed] = 1;
  const keptTasks = rowsOf(kept.tasks);
  const keptPromises = rowsOf(kept.promises);
  const task = numberRows(keptTasks, tasks.length, -1);
  const promise = numberRows(keptPromises, promises.length, keptPromises.indexOf(promises.removed));
  replaceReferences(thread, { task, promise, parent: task });
  promises.removed = promise(promises.removed);
  replay.keepRows(keptTasks, keptPromises, task);
  for (let row = 0; row < tasks.length; row++) {
    tasks.parent[row] = task(tasks.parent[row]);
    tasks.promise[row] = promise(tasks.promise[row]);
    tasks.awaited[row] = promise(tasks.awaited[row]);
  }
  for (let row = 1; row < promises.length; row++) {
    if (promises.parent[row] !== 0) promises.parent[row] = promise(promises.parent[row]);
    if (promises.follows[row] !== 0) promises.follows[row] = promise(promises.follows[row]);
    promises.owner[row] = task(promises.owner[row]);
    if (promises.creator[row] !== 0) promises.creator[row] = task(promises.creator[row]);
  }
  if (promises.removed > 0) promises.clearRemoved();
  for (const column of [keptTasks, keptPromises, kept.tasks, kept.promises]) freeColumn(column);
}

function rowsOf(kept: Uint8Array): Uint32Array {
  const rows = new Uint32Array(kept.length);
  let count = 0;
  for (let row = 0; row < kept.length; row++) if (kept[row] === 1) rows[count++] = row;
  return rows.subarray(0, count);
}

/** Returns a function from old to new rows. `length`: number of old rows. It also converts the row that will be added next. */
function numberRows(kept: Uint32Array, length: number, removed: number): (row: number) => number {
  const first = countInPlace(kept);
  const count = kept.length;
  const numbers = new Int32Array(length - first).fill(removed);
  for (let at = first; at < count; at++) numbers[kept[at] - first] = at;
  return (row) => (row < first ? row : row < length ? numbers[row - first] : row - length + count);
}

/** Finds the tasks and promises that later records can refer to, apart from whether they have settled. */
class RowsInUse {
  /** By row: 1 if it is kept. */
  readonly tasks: Uint8Array;
  readonly promises: Uint8Array;
  readonly #thread: ThreadSums;

  /** `first`: by task group, a task that is kept. */
  constructor(thread: ThreadSums, first: readonly number[], settledBeforeNs: number) {
    const { tasks, promises } = thread.replay.state;
    this.#thread = thread;
    this.tasks = new Uint8Array(tasks.length);
    this.promises = new Uint8Array(promises.length);
    this.promises[0] = 1;
    this.promises[promises.removed] = 1;
    for (let row = 0; row < tasks.length; row++) {
      const isOld = tasks.settleEvent[row] >= 0 && tasks.settledNs[row] < settledBeforeNs;
      // Awaiting the promise of a rejected task has another result.
      if (row === 0 || !isOld || tasks.outcome[row] === outcomeCode.rejected) this.tasks[row] = 1;
    }
    for (let row = 1; row < promises.length; row++) {
      if (promises.settleEvent[row] < 0 || promises.settledNs[row] >= settledBeforeNs) this.promises[row] = 1;
    }
    for (const row of first) if (row !== undefined) this.tasks[row] = 1;
    this.#addReferences();
    while (this.#addFromTables());
  }

  #addReferences(): void {
    const { parent } = this.#thread.replay.state.promises;
    replaceReferences(this.#thread, {
      task: (row) => {
        this.tasks[row] = 1;
        return row;
      },
      promise: (row) => {
        this.promises[row] = 1;
        this.promises[parent[row] ?? 0] = 1;
        return row;
      },
      parent: (row) => row,
    });
  }

  /** Adds the rows that the kept ones need. Returns whether it has added any. */
  #addFromTables(): boolean {
    const { tasks, promises } = this.#thread.replay.state;
    let hasAdded = false;
    const add = (kept: Uint8Array, row: number): void => {
      if (kept[row] !== 0) return;
      kept[row] = 1;
      hasAdded = true;
    };
    for (let row = 1; row < promises.length; row++) {
      if (this.promises[row] === 0) continue;
      add(this.tasks, promises.owner[row]);
      if (promises.settleEvent[row] >= 0) continue;
      add(this.promises, promises.parent[row]);
      add(this.promises, promises.follows[row]);
    }
    for (let row = 0; row < tasks.length; row++) {
      if (this.tasks[row] === 0) continue;
      add(this.promises, tasks.promise[row]);
      if (tasks.openWait[row] >= 0) add(this.promises, tasks.awaited[row]);
    }
    return hasAdded;
  }
}

/** Replaces all references to tasks and promises outside of their tables. */
function replaceReferences({ replay, slices, waits, timers }: ThreadSums, replacer: RowReplacer): void {
  for (const part of [replay, slices, waits, timers]) part.replaceRows(replacer);
}
