// Adds up waits as they end, instead of storing them. The row of a wait is reused after its end.

import { callbackKinds } from '../counters/derivedCounters.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import { WaitRows } from '../rows/runRows.ts';
import type { TaskSums } from './taskSums.ts';

/** Value of the `task` column in free rows. */
const free = -1;

export class SummedWaits extends WaitRows {
  count = 0;
  /** For callbacks that ran later than they were ready: pairs of ready time and start time. */
  readonly delays: number[] = [];
  readonly #free: number[] = [];
  readonly #tasks: TaskSums;

  constructor(tasks: TaskSums) {
    super();
    this.#tasks = tasks;
  }

  override get added(): number {
    return this.count;
  }

  override add(task: number, startNs: number, reason: number, source: number): number {
    this.count++;
    const { length } = this;
    const row = this.#free.pop();
    if (row === undefined) return super.add(task, startNs, reason, source);
    // `super.add` writes to the row at `length`.
    this.length = row;
    super.add(task, startNs, reason, source);
    this.length = length;
    return row;
  }

  /** The values of the row stay readable until the next wait starts. */
  override end(row: number, endNs: number): void {
    super.end(row, endNs);
    const task = this.task[row];
    const readyNs = this.#add(row, endNs);
    this.#tasks.endWait(task, this.source[row]);
    if (endNs - readyNs > 0 && callbackKinds.has(this.#tasks.kind[task])) this.delays.push(readyNs, endNs);
    this.forget(row);
  }

  override addReadyTime(row: number, task: number, readyNs: number): void {
    super.addReadyTime(row, task, readyNs);
    this.#tasks.addWait(task, 0, this.endNs[row] - readyNs);
    this.delays.push(readyNs, this.endNs[row]);
  }

  /** Removes an open wait, which stays counted. */
  forget(row: number): void {
    this.task[row] = free;
    this.#free.push(row);
  }

  /** Adds up the open waits, up to `endNs`. `visit` is called before each one and can set its ready time. */
  addOpen(endNs: number, visit: (task: number, row: number) => void): void {
    for (let row = 0; row < this.length; row++) {
      if (this.task[row] === free) continue;
      visit(this.task[row], row);
      this.#add(row, endNs);
    }
  }

  replaceRows({ task }: RowReplacer): void {
    for (let row = 0; row < this.length; row++) if (this.task[row] !== free) this.task[row] = task(this.task[row]);
  }

  /** Adds a wait to the sums. @returns its ready time; NaN if unknown */
  #add(row: number, endNs: number): number {
    const readyNs = this.readyNs[row];
    this.#tasks.addWait(this.task[row], endNs - this.startNs[row], Number.isNaN(readyNs) ? 0 : endNs - readyNs);
    return readyNs;
  }
}
