// Walks over the fields of a BSON document, of which only the start may be known, and hashes their values.

import { nullHash, unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { textOf } from '../decoder.ts';
import { littleEndian32 } from '../frames.ts';
import { bson, isNamed, sizeOfValue, startOfValue } from '../mongoOutcome.ts';
import { hexOf, readNumber } from './binaryNumbers.ts';
import { isIdentifier } from './draft.ts';
import { asDate, type ValueHasher } from './valueHasher.ts';

const maxDigitsInName = 3;
const dollar = 36;

export class BsonFields {
  /** Of the current field. */
  type = 0;
  readonly #bytes: Buffer;
  readonly #end: number;
  #field = 0;
  #value = 0;
  #valueEnd: number;

  /** `end`: of the known bytes. */
  constructor(bytes: Buffer, document: number, end: number) {
    this.#bytes = bytes;
    this.#valueEnd = document + 4;
    this.#end = end;
  }

  /** Whether the current field is certainly the last one. */
  get isAtEnd(): boolean {
    return this.#valueEnd < this.#end && this.#bytes[this.#valueEnd] === 0;
  }

  get name(): string {
    return textOf(this.#bytes, this.#field + 1, this.#value - 1);
  }

  /** Whether the value is a document such as `{ $gt: 1 }`. */
  get hasOperator(): boolean {
    return this.type === bson.document && this.#bytes[this.#value + 4] !== 0 && this.#bytes[this.#value + 5] === dollar;
  }

  /** Undefined for any other value. */
  get number(): number | bigint | undefined {
    const isInteger = this.type === bson.int32 || this.type === bson.int64 || this.type === bson.date;
    if (this.#valueEnd > this.#end || !(isInteger || this.type === bson.double)) return undefined;
    return readNumber(this.#bytes, this.#value, this.#valueEnd - this.#value, isInteger ? 'signed' : 'float', 'little');
  }

  next(): boolean {
    const bytes = this.#bytes;
    if (this.#valueEnd >= this.#end || bytes[this.#valueEnd] === 0) return false;
    this.#field = this.#valueEnd;
    this.type = bytes[this.#field]!;
    this.#value = startOfValue(bytes, this.#field, this.#end);
    const size = sizeOfValue(bytes, this.#field, this.#value, this.#end);
    this.#valueEnd = size < 0 ? this.#end + 1 : this.#value + size;
    return this.#value <= this.#end;
  }

  is(name: string): boolean {
    return isNamed(this.#bytes, this.#field, name);
  }

  /** Undefined unless the value is a document or an array. */
  enter(): BsonFields | undefined {
    if (this.type !== bson.document && this.type !== bson.array) return undefined;
    const end = this.#value + littleEndian32(this.#bytes, this.#value);
    return new BsonFields(this.#bytes, this.#value, end < this.#end ? end : this.#end);
  }

  hash(hasher: ValueHasher): ValueHash {
    const { type } = this;
    // A pattern is not equal to what it matches.
    if (this.#valueEnd > this.#end || type === bson.pattern) return unknownHash;
    if (type === bson.null) return nullHash;
    if (type === bson.text) return hasher.ofBytes(this.#bytes, this.#value + 4, this.#valueEnd - 1);
    if (type === bson.flag) return hasher.ofValue(this.#bytes[this.#value] !== 0);
    if (type === bson.objectId) return hasher.ofLatin1(hexOf(this.#bytes, this.#value, this.#valueEnd));
    const { number } = this;
    const hash = number === undefined ? hasher.ofBytes(this.#bytes, this.#value, this.#valueEnd) : hasher.ofValue(number);
    return type === bson.date ? asDate(hash) : hash;
  }
}

/** A program can use data as the name of a field. A name with many digits probably has an id in it. */
export function isFieldName(name: string): boolean {
  let digits = 0;
  for (let at = 0; at < name.length; at++) if (name.charCodeAt(at) >= 48 && name.charCodeAt(at) <= 57) digits++;
  return digits <= maxDigitsInName && isIdentifier(name);
}
