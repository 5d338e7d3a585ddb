// Decodes the integers and texts of records.

import { TraceFormatError } from '../errors.ts';
import { textAt } from './recentTexts.ts';

/** The inverse of `ByteWriter`. Its methods throw a TraceFormatError TRACE_DAMAGED if a value extends past the end of `bytes`. */
export class ByteReader {
  readonly bytes: Uint8Array;
  at: number;

  constructor(bytes: Uint8Array, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  byte(): number {
    if (this.at >= this.bytes.length) this.#fail();
    return this.bytes[this.at++]!;
  }

  unsigned(): number {
    const bytes = this.bytes;
    const first = bytes[this.at]!;
    if (first < 128) {
      this.at++;
      return first;
    }
    // Up to three bytes need no floating point. A byte beyond the end is undefined, and fails each comparison.
    const second = bytes[this.at + 1]!;
    if (second < 128) {
      this.at += 2;
      return (first & 127) | (second << 7);
    }
    const third = bytes[this.at + 2]!;
    if (third < 128) {
      this.at += 3;
      return (first & 127) | ((second & 127) << 7) | (third << 14);
    }
    return this.#longUnsigned();
  }

  #longUnsigned(): number {
    const bytes = this.bytes;
    let value = 0;
    let scale = 1;
    for (let count = 0; count < 8; count++) {
      if (this.at >= bytes.length) this.#fail();
      const next = bytes[this.at++]!;
      value += (next & 127) * scale;
      if (next < 128) return value;
      scale *= 128;
    }
    return this.#fail();
  }

  signed(): number {
    const value = this.unsigned();
    return (value & 1) === 1 ? -(value + 1) / 2 : value / 2;
  }

  /** Without control characters. */
  text(): string {
    const length = this.unsigned();
    if (this.at + length > this.bytes.length) this.#fail();
    const text = textAt(this.bytes, this.at, length);
    this.at += length;
    return text;
  }

  #fail(): never {
    throw new TraceFormatError('TRACE_DAMAGED', `byte ${this.at}: a value extends past the end of its frame`);
  }
}
