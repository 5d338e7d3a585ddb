// The base class of tables whose columns are typed arrays that grow together.

import { firstCapacity, keepRowsOf, type TypedArray } from './growColumn.ts';

export abstract class GrowableColumns {
  length = 0;
  #capacity: number;

  /** @param capacity - length of the initial columns */
  constructor(capacity: number = 0) {
    this.#capacity = capacity;
  }

  /** Reserves memory for `capacity` rows, to avoid repeated reallocation. */
  reserve(capacity: number): void {
    if (capacity > this.#capacity) this.#resize(capacity);
  }

  /** Removes all other rows. `rows`: ascending. O(capacity). */
  keepRows(rows: Uint32Array): void {
    for (const column of Object.values(this)) if (ArrayBuffer.isView(column)) keepRowsOf(column as TypedArray, rows);
    this.length = rows.length;
  }

  /** Adds a row and returns its index. Enlarges the columns if necessary. */
  protected nextRow(): number {
    const row = this.length++;
    if (row === this.#capacity) this.#resize(Math.max(firstCapacity, row * 2));
    return row;
  }

  /** Replaces each column with a copy of length `capacity`. */
  protected abstract resizeColumns(capacity: number): void;

  #resize(capacity: number): void {
    this.#capacity = capacity;
    this.resizeColumns(capacity);
  }
}
