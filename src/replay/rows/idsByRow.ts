// Lists of ids for some rows of a table, such as the ports or the shared buffers in messages.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';

const none: readonly number[] = [];

export class IdsByRow {
  /** By list: its row, and the index of its first id. */
  readonly #rows = new IntegerColumn();
  readonly #starts = new IntegerColumn();
  readonly #ids = new IntegerColumn();

  /** Call it with ascending rows. */
  add(row: number, ids: readonly number[]): void {
    this.#rows.push(row);
    this.#starts.push(this.#ids.length);
    for (const id of ids) this.#ids.push(storedId(id));
  }

  /** Empty if the row has no list. O(log lists + ids). */
  get(row: number): readonly number[] {
    const { length } = this.#rows;
    const list = countBefore(length, (at) => this.#rows.at(at) < row);
    if (list === length || this.#rows.at(list) !== row) return none;
    const end = list + 1 < length ? this.#starts.at(list + 1) : this.#ids.length;
    const ids: number[] = [];
    for (let at = this.#starts.at(list); at < end; at++) ids.push(this.#ids.at(at));
    return ids;
  }

  clear(): void {
    for (const column of [this.#rows, this.#starts, this.#ids]) column.clear();
  }
}

/** An id in 31 bits. One that doesn't fit is unknown, like 0. */
export function storedId(id: number): number {
  return id > 0 && id < 2 ** 31 ? id : 0;
}
