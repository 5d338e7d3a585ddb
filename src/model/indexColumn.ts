// A column of indexes into another table, with 16 bits per index if possible.

export type IndexColumn = Uint16Array | Uint32Array;

/** Returns a copy, with 16 bits per index if all values fit. O(values). */
export function narrowIndexes(values: IndexColumn): IndexColumn {
  for (let row = 0; row < values.length; row++) if (values[row]! > 0xffff) return values.slice();
  return new Uint16Array(values);
}
