// Maps ids to tasks. Ids that come in ascending order, as most do, need a quarter of the memory of a Map.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { empty, GrowableColumns } from '../rows/growableColumns.ts';

export class TasksById extends GrowableColumns {
  /** Ascending. */
  id: Float64Array = empty.float64;
  task: Int32Array = empty.int32;
  #outOfOrder: Map<number, number> | undefined;

  /** O(log ids). */
  get(id: number): number | undefined {
    if (this.#isAfterAll(id)) return undefined;
    const row = countBefore(this.length, (at) => this.id[at] < id);
    return this.id[row] === id ? this.task[row] : this.#outOfOrder?.get(id);
  }

  /** The id must be new. */
  add(id: number, task: number): void {
    if (this.#isAfterAll(id)) {
      const row = this.nextRow();
      this.id[row] = id;
      this.task[row] = task;
    } else {
      this.#outOfOrder ??= new Map();
      this.#outOfOrder.set(id, task);
    }
  }

  replaceTasks(replace: (task: number) => number): void {
    for (let row = 0; row < this.length; row++) this.task[row] = replace(this.task[row]);
    for (const [id, task] of this.#outOfOrder ?? []) this.#outOfOrder!.set(id, replace(task));
  }

  #isAfterAll(id: number): boolean {
    return this.length === 0 || this.id[this.length - 1] < id;
  }
}
