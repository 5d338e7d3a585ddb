// Reads the fields of a packet of MySQL one after the other, and hashes its values.

import { nullHash, unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { readNumber } from './binaryNumbers.ts';
import { asDate, type ValueHasher } from './valueHasher.ts';

/** The code of a type, plus {@link unsigned}. */
export type ValueType = number;
export const unsigned = 0x8000;

const integerSizes: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
const floatSizes: Readonly<Record<number, number>> = { 4: 4, 5: 8 };
const type = { null: 6, timestamp: 7, date: 10, time: 11, dateTime: 12 };
const nullMarker = 0xfb;

/** A value beyond the known bytes is unknown. */
export class MysqlValues {
  at: number;
  readonly #hasher: ValueHasher;
  readonly #bytes: Buffer;
  readonly #end: number;

  constructor(hasher: ValueHasher, bytes: Buffer, start: number, end: number) {
    this.#hasher = hasher;
    this.#bytes = bytes;
    this.at = start;
    this.#end = end;
  }

  integer(size: number): number {
    let value = 0;
    if (this.at + size <= this.#end) for (let at = this.at + size - 1; at >= this.at; at--) value = 256 * value + this.#bytes[at]!;
    this.at += size;
    return value;
  }

  variableInteger(): number {
    const first = this.integer(1);
    if (first < 0xfc) return first;
    return this.integer(first === 0xfc ? 2 : first === 0xfd ? 3 : 8);
  }

  /** @returns its length */
  skipText(): number {
    const length = this.variableInteger();
    this.at += length;
    return length;
  }

  hashText(): ValueHash {
    if (this.at < this.#end && this.#bytes[this.at] === nullMarker) {
      this.at++;
      return nullHash;
    }
    const length = this.skipText();
    return this.at > this.#end ? unknownHash : this.#hasher.ofBytes(this.#bytes, this.at - length, this.at);
  }

  /** `nulls`: the position of a map in which `bit` is set if the value is null. */
  hashBinary(valueType: ValueType, nulls: number, bit: number): ValueHash {
    const code = valueType & 0xff;
    if (code === type.null || (this.#bytes[nulls + (bit >> 3)]! & (1 << (bit & 7))) !== 0) return nullHash;
    if (code === type.timestamp || code === type.date || code === type.dateTime) return this.#hashDate(code !== type.date);
    const size = integerSizes[code] ?? floatSizes[code];
    if (size === undefined) {
      const hash = this.hashText();
      return code === type.time ? unknownHash : hash;
    }
    this.at += size;
    if (this.at > this.#end) return unknownHash;
    const integerType = (valueType & unsigned) === 0 ? 'signed' : 'unsigned';
    return this.#hasher.ofValue(readNumber(this.#bytes, this.at - size, size, code in floatSizes ? 'float' : integerType, 'little'));
  }

  /** As its text. The parts that a date omits are 0. */
  #hashDate(hasTime: boolean): ValueHash {
    const length = this.skipText();
    if (this.at > this.#end) return unknownHash;
    const parts = new MysqlValues(this.#hasher, this.#bytes, this.at - length, this.at);
    const next = (size: number, digits: number): string => `${parts.integer(size)}`.padStart(digits, '0');
    const day = `${next(2, 4)}-${next(1, 2)}-${next(1, 2)}`;
    const time = hasTime ? ` ${next(1, 2)}:${next(1, 2)}:${next(1, 2)}` : '';
    const fraction = next(4, 6);
    return asDate(this.#hasher.ofLatin1(fraction === '000000' ? day + time : `${day}${time}.${fraction}`));
  }
}
