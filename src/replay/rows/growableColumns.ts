// The base class of tables whose columns are typed arrays that grow together.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { freeColumn, minFreedRows } from '../../model/columns/freeColumn.ts';

export abstract class GrowableColumns {
  length = 0;
  #capacity: number;
  /** Whether other objects refer to the current columns. */
  #isViewed = false;

  /** @param capacity - length of the initial columns */
  constructor(capacity: number = 0) {
    this.#capacity = capacity;
  }

  /** Reserves memory for `capacity` rows, to avoid repeated reallocation. */
  reserve(capacity: number): void {
    if (capacity > this.#capacity) this.#resize(capacity);
  }

  /** The used part of a column. It keeps its content when the table grows. */
  view<Column extends TypedArray>(column: Column): Column {
    this.#isViewed = true;
    return column.subarray(0, this.length) as Column;
  }

  /** Frees the memory of the columns. Neither the table nor its views may be used afterwards. */
  release(): void {
    for (const column of Object.values(this)) if (ArrayBuffer.isView(column)) freeColumn(column as TypedArray);
  }

  /** Removes all other rows. `rows`: ascending. O(length). */
  keepRows(rows: Uint32Array): void {
    const first = countInPlace(rows);
    for (const column of Object.values(this))
      if (ArrayBuffer.isView(column)) keepRowsOf((column as TypedArray).subarray(0, this.length), rows, first);
    this.length = rows.length;
  }

  /** Adds a row and returns its index. Enlarges the columns if necessary. */
  protected nextRow(): number {
    const row = this.length++;
    if (row === this.#capacity) this.#resize(Math.max(firstCapacity, row * 2));
    return row;
  }

  /** Each public field with a typed array is a column. */
  #resize(capacity: number): void {
    this.#capacity = capacity;
    for (const [name, column] of Object.entries(this)) {
      if (!ArrayBuffer.isView(column)) continue;
      Reflect.set(this, name, grown(column as TypedArray, capacity));
      if (!this.#isViewed) freeColumn(column as TypedArray);
    }
    this.#isViewed = false;
  }
}

/** Returns a copy with `capacity` rows. */
export function grown<Column extends TypedArray>(column: Column, capacity: number): Column {
  const larger = new (column.constructor as new (length: number) => Column)(capacity);
  larger.set(column.length < minFreedRows ? column : column.subarray(0, usedLength(column)));
  return larger;
}

/** The length without the zeros at the end. The system provides memory only for pages that are written, so it pays not to write those. */
function usedLength(column: TypedArray): number {
  const bytes = new Uint8Array(column.buffer, column.byteOffset, column.byteLength);
  let end = bytes.length;
  while (end > 0 && bytes[end - 1] === 0) end--;
  return Math.ceil(end / column.BYTES_PER_ELEMENT);
}

export type TypedArray = Float64Array | Uint32Array | Int32Array | Uint16Array | Uint8Array;

/** The number of kept rows before the first removed one. They keep their indexes. `rows`: ascending. O(log rows). */
export function countInPlace(rows: Uint32Array): number {
  return countBefore(rows.length, (at) => rows[at] === at);
}

/** Moves the given rows to the start of `column`, and clears the others. `rows`: ascending; those before `first` are in place. */
function keepRowsOf(column: TypedArray, rows: Uint32Array, first: number): void {
  // Moves consecutive rows together, because access to single items is slow in a function that sees all types of arrays.
  for (let from = first, end = first + 1; from < rows.length; from = end++) {
    while (end < rows.length && rows[end] === rows[end - 1] + 1) end++;
    if (end - from === 1) column[from] = column[rows[from]];
    else column.copyWithin(from, rows[from], rows[end - 1] + 1);
  }
  column.fill(0, rows.length);
}

/** Small, because a run can have tens of thousands of threads. */
export const firstCapacity = 8;

/** Shared by all empty tables. This saves much memory, because a run can have tens of thousands of threads. */
export const empty: {
  readonly float64: Float64Array;
  readonly int32: Int32Array;
  readonly uint32: Uint32Array;
  readonly uint16: Uint16Array;
  readonly uint8: Uint8Array;
} = {
  float64: new Float64Array(),
  int32: new Int32Array(),
  uint32: new Uint32Array(),
  uint16: new Uint16Array(),
  uint8: new Uint8Array(),
};
