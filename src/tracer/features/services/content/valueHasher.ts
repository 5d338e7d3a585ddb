// Hashes the values of commands with the secret of the run. A value is hashed as its text in UTF-8, so 7 and '7' are equal.
//
// It uses the rounds of HalfSipHash-1-3 (Aumasson and Bernstein), because a call of node:crypto costs more than recording a command.
// The secret is the initial state of 128 bits, and a hash shows 46 bits of the final one.

import { isDateHash, nullHash, unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { apply } from '../../../base/intrinsics.ts';
import { util } from '../../../base/nodeUtil.ts';

/** A longer value is unknown, because a hash of its start would make different values equal. */
const maxValueBytes = 8192;
const finalRounds = 3;
const dash = 45;
const nowSeconds = Date.now() / 1000;
/** Covers the expiry of a session, and only 3 % of all positive numbers with 32 bits. */
const maxDistanceSeconds = 400 * 86_400;
const pair = new Float64Array(2);
const pairBytes = new Uint8Array(pair.buffer);
// Captured at startup, because the program may replace them.
const { alloc } = Buffer;
const { utf8Write } = Buffer.prototype as unknown as { utf8Write(text: string): number };
const { getTime } = Date.prototype;
const { isDate, isUint8Array } = util.types;

export class ValueHasher {
  readonly #key = new Int32Array(4);
  /** Has room for one more character, which shows that a text is too long. */
  readonly #scratch = alloc(maxValueBytes + 4);

  /** `secret`: 32 hexadecimal digits. */
  constructor(secret: string) {
    for (let at = 0; at < 4; at++) this.#key[at] = +`0x${secret.slice(8 * at, 8 * at + 8)}`;
  }

  ofBytes(bytes: Uint8Array, start: number, end: number): ValueHash {
    const length = end - start;
    if (length > maxValueBytes) return unknownHash;
    if (length === 4 && spells(bytes, start, 'true')) return this.ofLatin1('t');
    if (length === 5 && spells(bytes, start, 'false')) return this.ofLatin1('f');
    const hash = nullHash + 2 + 2 * digest(this.#key, bytes, start, end);
    const isTime = length >= 10 && (startsWithDate(bytes, start) || isTimestamp(bytes, start, length));
    return isTime ? hash + 1 : hash;
  }

  /** `text`: has one character for each byte. */
  ofLatin1(text: string): ValueHash {
    if (text.length > maxValueBytes) return unknownHash;
    const scratch = this.#scratch;
    for (let at = 0; at < text.length; at++) scratch[at] = text.charCodeAt(at);
    return this.ofBytes(scratch, 0, text.length);
  }

  /** `digits`: two for each byte. */
  ofHexadecimal(digits: string): ValueHash {
    const length = digits.length / 2;
    if (length > maxValueBytes || digits.length % 2 !== 0) return unknownHash;
    for (let at = 0; at < length; at++) {
      const byte = +`0x${digits[2 * at]}` * 16 + +`0x${digits[2 * at + 1]}`;
      if (!(byte >= 0)) return unknownHash;
      this.#scratch[at] = byte;
    }
    return this.ofBytes(this.#scratch, 0, length);
  }

  /** For a list: `first` is the hash of its items so far. */
  ofPair(first: ValueHash, second: ValueHash): ValueHash {
    pair[0] = first;
    pair[1] = second;
    return this.ofBytes(pairBytes, 0, pairBytes.length);
  }

  /** Any object but bytes and dates is unknown. */
  ofValue(value: unknown): ValueHash {
    if (value === null) return nullHash;
    if (typeof value === 'string') return this.ofBytes(this.#scratch, 0, apply(utf8Write, this.#scratch, [value]));
    if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean') return this.ofLatin1(`${value}`);
    if (isUint8Array(value)) return this.ofBytes(value, 0, value.length);
    return isDate(value) ? asDate(this.ofValue(apply(getTime, value, []))) : unknownHash;
  }
}

/** For a value whose type says that it is a date. */
export function asDate(hash: ValueHash): ValueHash {
  return hash <= nullHash || isDateHash(hash) ? hash : hash + 1;
}

function spells(bytes: Uint8Array, start: number, word: string): boolean {
  for (let at = 0; at < word.length; at++) if ((bytes[start + at]! | 32) !== word.charCodeAt(at)) return false;
  return true;
}

function startsWithDate(bytes: Uint8Array, start: number): boolean {
  for (let at = 0; at < 10; at++) {
    const byte = bytes[start + at]!;
    const fits = at === 4 || at === 7 ? byte === dash : byte >= 48 && byte <= 57;
    if (!fits) return false;
  }
  return true;
}

/** SQLite has no type for dates, so programs store the seconds or milliseconds since 1970. A number near the present is presumed to be one. */
function isTimestamp(bytes: Uint8Array, start: number, length: number): boolean {
  if (length !== 10 && length !== 13) return false;
  let seconds = 0;
  for (let at = 0; at < length; at++) {
    const digit = bytes[start + at]! - 48;
    if (digit < 0 || digit > 9) return false;
    if (at < 10) seconds = 10 * seconds + digit;
  }
  return seconds > nowSeconds - maxDistanceSeconds && seconds < nowSeconds + maxDistanceSeconds;
}

function digest(key: Int32Array, bytes: Uint8Array, start: number, end: number): number {
  let a = key[0]!;
  let b = key[1]!;
  let c = key[2]!;
  let d = key[3]!;
  const wholeWords = (end - start) >> 2;
  for (let round = 0; round <= wholeWords + finalRounds; round++) {
    const at = start + 4 * round;
    let word = 0;
    if (round < wholeWords) word = bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
    else if (round === wholeWords) {
      word = (end - start) << 24;
      for (let rest = 0; at + rest < end; rest++) word |= bytes[at + rest]! << (8 * rest);
    } else if (round === wholeWords + 1) c ^= 0xff;
    d ^= word;
    a = (a + b) | 0;
    b = ((b << 5) | (b >>> 27)) ^ a;
    c = (c + d) | 0;
    d = ((d << 8) | (d >>> 24)) ^ c;
    a = (((a << 16) | (a >>> 16)) + d) | 0;
    d = ((d << 7) | (d >>> 25)) ^ a;
    c = (c + b) | 0;
    b = ((b << 13) | (b >>> 19)) ^ c;
    c = (c << 16) | (c >>> 16);
    a ^= word;
  }
  return ((a ^ c) & 0x3fff) * 2 ** 32 + ((b ^ d) >>> 0);
}
