// Copies a column of integers into the smallest typed array that holds its values.

type Integers = Int32Array | Uint32Array | Uint16Array;

/** Always a copy, without room for further rows. O(rows). */
export function narrowColumn(values: Integers): Integers | Int16Array | Int8Array | Uint8Array {
  let least = 0;
  let most = 0;
  for (let row = 0; row < values.length && most <= 0xffff; row++) {
    const value = values[row]!;
    if (value < least) least = value;
    if (value > most) most = value;
  }
  if (least === 0 && most <= 0xffff) return most <= 0xff ? new Uint8Array(values) : new Uint16Array(values);
  const magnitude = Math.max(most, -1 - least);
  if (magnitude > 0x7fff) return values.slice();
  return magnitude <= 0x7f ? new Int8Array(values) : new Int16Array(values);
}
