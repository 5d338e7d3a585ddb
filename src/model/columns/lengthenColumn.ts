// Appends to a column without changing what its earlier readers see.

/**
 * A column that starts with the values of `column`, and shares its buffer if that has room. Amortized O(added rows).
 * @param column - empty, or the latest result of this function
 */
export function lengthenColumn<Column extends Uint32Array | Float64Array>(column: Column, length: number): Column {
  const Type = column.constructor as new (buffer: ArrayBufferLike, offset: number, length: number) => Column;
  const bytes = length * column.BYTES_PER_ELEMENT;
  if (bytes <= column.buffer.byteLength) return new Type(column.buffer, 0, length);
  const longer = new Type(new ArrayBuffer(column.length === 0 ? bytes : 2 * bytes), 0, length);
  longer.set(column);
  return longer;
}
