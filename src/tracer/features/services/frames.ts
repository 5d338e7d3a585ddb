// Splits a stream into messages that start with their length. Keeps only the start of a message that spans several chunks.

import { expect } from './decoder.ts';

/** Enough for the columns that a generated query lists before its table. */
export const maxKeptBytes = 8192;
// Captured at startup, because the program may replace it.
const { alloc } = Buffer;

export interface Framing {
  /** How many bytes {@link lengthAt} needs. */
  readonly headerBytes: number;
  /** Of the whole message. */
  lengthAt(bytes: Buffer, at: number): number;
  /** Called when the last byte of a message has passed. `end`: of its bytes that are still known, which are fewer if it is long. */
  onMessage(bytes: Buffer, at: number, end: number, length: number): void;
}

export class Frames {
  readonly #framing: Framing;
  #kept: Buffer | undefined;
  /** How many bytes of an incomplete message have passed. */
  #seen = 0;
  /** Of that message; 0 while its header is incomplete. */
  #length = 0;

  constructor(framing: Framing) {
    this.#framing = framing;
  }

  get isBetweenMessages(): boolean {
    return this.#seen === 0;
  }

  push(bytes: Buffer, end: number, start = 0): void {
    const framing = this.#framing;
    let at = start;
    while (at < end) {
      const length = this.#seen === 0 && end - at >= framing.headerBytes ? this.#lengthAt(bytes, at) : Number.POSITIVE_INFINITY;
      if (length > end - at) at = this.#continue(bytes, at, end);
      else {
        framing.onMessage(bytes, at, at + (length < maxKeptBytes ? length : maxKeptBytes), length);
        at += length;
      }
    }
  }

  #lengthAt(bytes: Buffer, at: number): number {
    const length = this.#framing.lengthAt(bytes, at);
    expect(length >= this.#framing.headerBytes);
    return length;
  }

  /** Takes the next part of an incomplete message: the rest of its header, or of its body. @returns the position after it */
  #continue(bytes: Buffer, at: number, end: number): number {
    this.#kept ??= alloc(maxKeptBytes);
    const kept = this.#kept;
    const missing = (this.#length || this.#framing.headerBytes) - this.#seen;
    const count = missing < end - at ? missing : end - at;
    for (let index = 0; index < count && this.#seen + index < maxKeptBytes; index++) kept[this.#seen + index] = bytes[at + index]!;
    this.#seen += count;
    if (count === missing) this.#length ||= this.#lengthAt(kept, 0);
    if (this.#seen === this.#length) {
      const length = this.#length;
      this.#seen = this.#length = 0;
      this.#framing.onMessage(kept, 0, length < maxKeptBytes ? length : maxKeptBytes, length);
    }
    return at + count;
  }
}

export function bigEndian32(bytes: Buffer, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
}

export function littleEndian32(bytes: Buffer, at: number): number {
  return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
}
