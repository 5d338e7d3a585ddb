// Reads from the BSON document of a reply whether a command of MongoDB has failed.

import { endOfText } from './decoder.ts';
import { littleEndian32 } from './frames.ts';

export const bson = {
  double: 1,
  text: 2,
  document: 3,
  array: 4,
  binary: 5,
  objectId: 7,
  flag: 8,
  date: 9,
  null: 10,
  pattern: 11,
  int32: 16,
  int64: 18,
} as const;
/** By type: the size of a value. */
const fixedSizes: Readonly<Record<number, number>> = { 1: 8, 7: 12, 8: 1, 9: 8, 10: 0, 16: 4, 17: 8, 18: 8, 19: 16, 127: 0, 255: 0 };
/** By type: how many bytes of a value its length does not count. */
const uncountedBytes: Readonly<Record<number, number>> = { [bson.text]: 4, [bson.document]: 0, [bson.array]: 0, [bson.binary]: 5 };

/**
 * The code of the reply, or of its first failed write. Empty if it has succeeded, and null if the known bytes don't say.
 * @param mayWrite - A reply to a write lists its errors after its results. Any other error is at the start of its reply.
 */
export function readOutcome(bytes: Buffer, document: number, end: number, mayWrite: boolean): string | null {
  if (document + 4 >= end) return null;
  let hasFailed = false;
  let at = document + 4;
  for (; at < end && bytes[at] !== 0; at = nextField(bytes, at, end)) {
    const value = startOfValue(bytes, at, end);
    // The first item of a list follows the length of the list, its type, and its name `0`.
    if (isNamed(bytes, at, 'writeErrors')) return codeIn(bytes, value + 7, end);
    if (isNamed(bytes, at, 'writeConcernError')) return codeIn(bytes, value, end);
    if (isNamed(bytes, at, 'code') || isNamed(bytes, at, '$err')) return codeIn(bytes, document, end);
    if (isNamed(bytes, at, 'ok')) hasFailed ||= isZero(bytes, at, value, end);
    else if (isNamed(bytes, at, 'nErrors')) hasFailed ||= value < end && !isZero(bytes, at, value, end);
  }
  return hasFailed ? 'error' : at >= end && mayWrite ? null : '';
}

function codeIn(bytes: Buffer, document: number, end: number): string {
  for (let at = document + 4; at < end && bytes[at] !== 0; at = nextField(bytes, at, end)) {
    const value = startOfValue(bytes, at, end);
    if (bytes[at] === bson.int32 && isNamed(bytes, at, 'code') && value + 4 <= end) return `error ${littleEndian32(bytes, value)}`;
  }
  return 'error';
}

export function startOfValue(bytes: Buffer, field: number, end: number): number {
  return endOfText(bytes, field + 1, end) + 1;
}

/** At least `end` if it is not among the known bytes. */
function nextField(bytes: Buffer, field: number, end: number): number {
  const value = startOfValue(bytes, field, end);
  const size = sizeOfValue(bytes, field, value, end);
  return size < 0 ? end : value + size;
}

/** Negative if it is unknown. */
export function sizeOfValue(bytes: Buffer, field: number, value: number, end: number): number {
  const type = bytes[field]!;
  if (type === bson.pattern) return endOfText(bytes, endOfText(bytes, value, end) + 1, end) + 1 - value;
  const uncounted = uncountedBytes[type];
  return uncounted === undefined ? (fixedSizes[type] ?? -1) : littleEndian32(bytes, value) + uncounted;
}

export function isNamed(bytes: Buffer, field: number, name: string): boolean {
  if (bytes[field + 1 + name.length] !== 0) return false;
  for (let at = 0; at < name.length; at++) if (bytes[field + 1 + at] !== name.charCodeAt(at)) return false;
  return true;
}

/** For a number of any type, and for a flag. */
function isZero(bytes: Buffer, field: number, value: number, end: number): boolean {
  const valueEnd = value + (fixedSizes[bytes[field]!] ?? end);
  if (valueEnd > end) return false;
  for (let at = value; at < valueEnd; at++) if (bytes[at] !== 0) return false;
  return true;
}
