// Hashes the parameters and cells of Postgres, which are texts or binary.

import { nullHash, unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { bigEndian32 } from '../frames.ts';
import { hexOf, readNumber } from './binaryNumbers.ts';
import { asDate, type ValueHasher } from './valueHasher.ts';

export type ValueType = 'boolean' | 'signed' | 'float' | 'text' | 'uuid' | 'date' | undefined;

const quote = 34;
const backslash = 92;
const openBrace = 123;
const closeBrace = 125;
const idsOfTypes = {
  boolean: [16],
  signed: [20, 21, 23],
  float: [700, 701],
  text: [19, 25, 114, 1042, 1043],
  uuid: [2950],
  date: [1082, 1114, 1184],
};
export const typesById: ReadonlyMap<number, ValueType> = new Map(
  Object.entries(idsOfTypes).flatMap(([type, ids]) => ids.map((id) => [id, type as ValueType] as const)),
);

export interface ValueList {
  readonly count: number;
  readonly types: readonly ValueType[];
  /** 1 means binary. None stands for text, and a single one holds for all values. */
  readonly formats: readonly number[];
}

/** Appends a hash for each value, which is unknown if the value is cut off. @returns the position after the values */
export function hashValues(hasher: ValueHasher, bytes: Buffer, start: number, end: number, list: ValueList, hashes: ValueHash[]): number {
  const { count, types, formats } = list;
  let at = start;
  for (let index = 0; index < count; index++) {
    const length = at + 4 <= end ? bigEndian32(bytes, at) : 0;
    const value = at + 4;
    at = length < 0 ? value : value + length;
    const type = index < types.length ? types[index] : undefined;
    const isBinary = formats.length > 0 && formats[formats.length === 1 ? 0 : index] === 1;
    let hash = unknownHash;
    if (length < 0) hash = nullHash;
    else if (at <= end) hash = isBinary ? hashBinary(hasher, bytes, value, at, type) : hasher.ofBytes(bytes, value, at);
    hashes[hashes.length] = type === 'date' ? asDate(hash) : hash;
  }
  return at;
}

/** For the value at this index, if it is an array such as `{7}` or `{"a"}`. Unknown for any other value, and if the item has escapes. */
export function hashOnlyItem(hasher: ValueHasher, bytes: Buffer, start: number, end: number, index: number): ValueHash {
  let at = start;
  let length = 0;
  for (let passed = 0; passed <= index; passed++) {
    at += length + 4;
    if (at > end) return unknownHash;
    length = bigEndian32(bytes, at - 4);
    if (length < 0) length = 0;
  }
  const last = at + length - 1;
  if (length < 3 || last >= end || bytes[at] !== openBrace || bytes[last] !== closeBrace) return unknownHash;

  const isQuoted = length > 3 && bytes[at + 1] === quote && bytes[last - 1] === quote;
  const itemStart = isQuoted ? at + 2 : at + 1;
  const itemEnd = isQuoted ? last - 1 : last;
  for (let each = itemStart; each < itemEnd; each++) {
    const byte = bytes[each]!;
    // Without quotes, only a number is certain to be neither NULL nor several items.
    const isPlain = isQuoted ? byte !== quote && byte !== backslash : byte >= 48 && byte <= 57;
    if (!isPlain) return unknownHash;
  }
  return hasher.ofBytes(bytes, itemStart, itemEnd);
}

function hashBinary(hasher: ValueHasher, bytes: Buffer, start: number, end: number, type: ValueType): ValueHash {
  if (type === 'text' || type === 'date') return hasher.ofBytes(bytes, start, end);
  if (type === 'boolean') return hasher.ofValue(bytes[start] !== 0);
  if (type === 'uuid') {
    const hex = hexOf(bytes, start, end);
    return hasher.ofLatin1(`${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`);
  }
  return type === undefined || end - start > 8 ? unknownHash : hasher.ofValue(readNumber(bytes, start, end - start, type, 'big'));
}
