// Reads the numbers of binary protocols, so that they can be hashed as their texts.

const view = new DataView(new ArrayBuffer(8));

export type NumberType = 'signed' | 'unsigned' | 'float';

/** `size`: 1, 2, 4 or 8 bytes. */
export function readNumber(bytes: Buffer, start: number, size: number, type: NumberType, order: 'big' | 'little'): number | bigint {
  for (let at = 0; at < size; at++) view.setUint8(at, bytes[order === 'big' ? start + at : start + size - 1 - at]!);
  // A server prints a float of 32 bits without the digits that widening adds.
  if (type === 'float') return size === 4 ? +view.getFloat32(0).toPrecision(7) : view.getFloat64(0);
  if (size === 8) return type === 'signed' ? view.getBigInt64(0) : view.getBigUint64(0);
  const unusedBits = 32 - 8 * size;
  return type === 'signed' ? view.getInt32(0) >> unusedBits : view.getInt32(0) >>> unusedBits;
}

export function hexOf(bytes: Buffer, start: number, end: number): string {
  const digits = '0123456789abcdef';
  let text = '';
  for (let at = start; at < end; at++) text += digits[bytes[at]! >> 4]! + digits[bytes[at]! & 15]!;
  return text;
}
