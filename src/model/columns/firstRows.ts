// The used part of a column.

/** V8 stores typed arrays of up to 64 bytes without a buffer, and has to allocate one for a view. That takes much longer than a copy. */
const maxInlineBytes = 64;

/** Returns the first `count` rows, for reading only: they may be a copy. O(1). */
export function firstRows<Column extends Float64Array | Uint32Array | Uint8Array>(column: Column, count: number): Column {
  if (count === column.length) return column;
  return (column.byteLength <= maxInlineBytes ? column.slice(0, count) : column.subarray(0, count)) as Column;
}
