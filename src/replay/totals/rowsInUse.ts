// Finds the tasks and promises that later records can refer to, apart from whether they have settled.

import { outcomeCode } from '../../model/codes.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import type { ThreadSums } from './threadSums.ts';

export class RowsInUse {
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
export function replaceReferences({ replay, slices, waits, timers }: ThreadSums, replacer: RowReplacer): void {
  for (const part of [replay, slices, waits, timers]) part.replaceRows(replacer);
}
