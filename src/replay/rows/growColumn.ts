// Resizes typed arrays that are used as columns.

export type TypedArray = Float64Array | Uint32Array | Int32Array | Uint16Array | Uint8Array;

/** Copies `column` to the start of `into` and returns `into`. O(length). */
export function growColumn<Type extends TypedArray>(column: Type, into: Type): Type {
  into.set(column as never);
  return into;
}

/** Moves the given rows to the start of `column`, and clears the others. `rows`: ascending. O(length). */
export function keepRowsOf(column: TypedArray, rows: Uint32Array): void {
  // Moves consecutive rows together, because access to single items is slow in a function that sees all types of arrays.
  for (let from = 0, end = 1; from < rows.length; from = end++) {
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
