// Packs the tasks of a group into few rows, so that only those on the last possible row overlap.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { indexes, orderByTime } from '../../model/columns/orderByTime.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { resizeColumn } from '../tracks/trackBuilder.ts';

/** Maximum number of rows of a packed group. The last row shows all tasks that don't fit elsewhere. */
export const maxGroupRows = 32;
const sharedRow = maxGroupRows - 1;

/** Puts each task on the first row that is free at its creation. If all tasks are added at once, that needs the fewest rows. */
export class TaskPacking {
  /** By position of the task in its group. */
  #rows = new Uint8Array(0);
  #count = 0;
  /** By row: the task that was put there last. */
  readonly #lastTask: number[] = [];

  get rowCount(): number {
    return this.#lastTask.length;
  }

  rowAt(position: number): number {
    return this.#rows[position];
  }

  /** Packs the tasks that were appended to `tasks` since the last call. O(new tasks). */
  add(trace: Trace, tasks: readonly TaskIndex[]): void {
    if (tasks.length === this.#count) return;
    if (tasks.length > this.#rows.length) this.#rows = resizeColumn(this.#rows, tasks.length + this.#count);
    const { createdNs, settledNs } = trace.tasks;
    const endOf = (task: TaskIndex): number => (Number.isNaN(settledNs.at(task)) ? Infinity : taskEnd(trace, task));
    const freeFromNs = this.#lastTask.map(endOf);
    const order = orderByTime({ at: (position) => createdNs.at(tasks[position]) }, indexes(this.#count, tasks.length));
    for (let at = 0; at < order.length; at++) {
      const task = tasks[order[at]];
      const startNs = createdNs.at(task);
      let row = 0;
      while (row < sharedRow && row < freeFromNs.length && freeFromNs[row] > startNs) row++;
      this.#rows[order[at]] = row;
      this.#lastTask[row] = task;
      if (row < sharedRow) freeFromNs[row] = endOf(task);
    }
    freeColumn(order);
    this.#count = tasks.length;
  }

  /** Whether all tasks of an earlier packing are on the same rows. */
  continues(earlier: TaskPacking): boolean {
    for (let position = 0; position < earlier.#count; position++) if (this.#rows[position] !== earlier.#rows[position]) return false;
    return true;
  }

  /** Whether a task can become longer without overlapping the next one on its row. */
  canGrow(task: TaskIndex, position: number): boolean {
    return position >= this.#count || this.#rows[position] === sharedRow || this.#lastTask[this.#rows[position]] === task;
  }
}
