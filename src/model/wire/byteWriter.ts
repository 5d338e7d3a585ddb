// Encodes integers and texts into a frame, and keeps the frame's header up to date with the number of complete records.

import { frameHeaderBytes, openFrame } from '../stored/segment.ts';
import { encodeBriefly, unitAt } from './utf8.ts';

// Captured at startup, because the traced program may replace it.
const { floor } = Math;

/**
 * Appends to a buffer of fixed size. Does not check bounds: the caller ensures that there is enough space before each record.
 * Integers are encoded as LEB128 (seven bits per byte, low bits first), signed integers with zigzag encoding.
 */
export class ByteWriter {
  bytes: Uint8Array;
  /** Offset of the next byte in `bytes`. */
  length = 0;
  /** A record without a text fits if it starts at or before this offset. */
  limit = 0;
  /** Number of records in the current frame. */
  count = 0;
  /** Number of records in all frames. The probes of hot loops read it. */
  total = 0;
  /** Offset of the current frame's header. */
  frameAt = 0;
  /** Whether a record was started and not completed. Between two records, this means that an exception has interrupted the writer. */
  isRecordOpen = false;
  #words: Int32Array;
  #isOrdered = true;
  #onCommit: (() => void) | undefined;

  constructor(capacity: number) {
    this.bytes = new Uint8Array(capacity);
    this.#words = new Int32Array(this.bytes.buffer, 0, capacity >> 2);
    this.beginFrame(0, capacity);
  }

  /**
   * Continues in another buffer, which the caller owns. `bytes` must start at a multiple of four in its ArrayBuffer.
   * `readers`: whether other processes read the bytes while they are written, and if so, whether the CPU makes stores visible to them
   * in program order (x86) or not (ARM). A function is called after each record, and copies the bytes to where they are read.
   */
  writeInto(bytes: Uint8Array, readers: 'none' | 'ordered' | 'unordered' | (() => void)): void {
    this.bytes = bytes;
    this.#words = new Int32Array(bytes.buffer, bytes.byteOffset, bytes.length >> 2);
    this.#isOrdered = readers === 'none' || readers === 'ordered';
    this.#onCommit = typeof readers === 'function' ? readers : undefined;
  }

  /** Starts a frame at offset `at`, a multiple of four. `limit`: see {@link limit}. */
  beginFrame(at: number, limit: number): void {
    this.frameAt = at;
    this.length = at + frameHeaderBytes;
    this.limit = limit;
    this.count = 0;
  }

  /** Moves the current frame to the start of a larger buffer. `limit`: see {@link limit}. */
  moveFrame(bytes: Uint8Array, limit: number): void {
    bytes.set(this.bytes.subarray(this.frameAt, this.length));
    this.writeInto(bytes, 'none');
    this.length -= this.frameAt;
    this.frameAt = 0;
    this.limit = limit;
  }

  /** Completes the record that was just written. */
  endRecord(): void {
    this.commit(this.length, 1);
  }

  /**
   * Completes `records` records that end at offset `end`, by updating the frame's header. A concurrent reader sees either all of them or
   * none, and so does a reader after the process was killed.
   */
  commit(end: number, records: number): void {
    const { frameAt } = this;
    const words = this.#words;
    const word = frameAt >> 2;
    this.length = end;
    this.count += records;
    this.total += records;
    this.isRecordOpen = false;
    words[word + 1] = this.count | openFrame;
    const bytes = end - frameAt - frameHeaderBytes;
    // The record count must be visible before the length. Compiled code and x86 CPUs keep the order of stores; other CPUs need an atomic
    // store.
    if (this.#isOrdered) words[word] = bytes;
    else this.#publish(word, bytes);
  }

  #publish(word: number, bytes: number): void {
    store(this.#words, word, bytes);
    this.#onCommit?.();
  }

  /** Removes the bytes of an incomplete record, and counts `records` records that were not written. */
  skip(records: number): void {
    this.length = this.frameAt + frameHeaderBytes + (this.count === 0 ? 0 : this.#words[this.frameAt >> 2]!);
    this.total += records;
    this.isRecordOpen = false;
  }

  /**
   * Closes the current frame, which must contain a record, and pads it with zeros.
   * @returns the offset for the next frame, a multiple of four
   */
  closeFrame(): number {
    const word = this.frameAt >> 2;
    while (this.length % 4 !== 0) this.bytes[this.length++] = 0;
    this.#words[word] = this.length - this.frameAt - frameHeaderBytes;
    if (this.#isOrdered) this.#words[word + 1] = this.count;
    else store(this.#words, word + 1, this.count);
    return this.length;
  }

  /** The records of the current frame, as a view of `bytes`. */
  get payload(): Uint8Array {
    return this.bytes.subarray(this.frameAt + frameHeaderBytes, this.length);
  }

  get isEmpty(): boolean {
    return this.length === this.frameAt + frameHeaderBytes;
  }

  byte(value: number): void {
    this.bytes[this.length++] = value;
  }

  /** An integer from 0 to 2^53 − 1. */
  unsigned(value: number): void {
    this.length = putUnsigned(this.bytes, this.length, value);
  }

  /** An integer of at most 52 bits plus sign. */
  signed(value: number): void {
    this.length = putSigned(this.bytes, this.length, value);
  }

  text(value: string): void {
    if (value.length < 128 && this.#asciiText(value)) return;
    const encoded = encodeBriefly(value);
    this.unsigned(encoded.length);
    this.bytes.set(encoded, this.length);
    this.length += encoded.length;
  }

  /**
   * Fast path for ASCII texts: for short ones, a loop is many times faster than TextEncoder.
   * @returns false if `value` is not ASCII; nothing is written then
   */
  #asciiText(value: string): boolean {
    const { bytes } = this;
    let at = this.length + 1;
    for (let index = 0; index < value.length; index++) {
      const unit = unitAt(value, index);
      if (unit > 127) return false;
      bytes[at++] = unit;
    }
    bytes[this.length] = value.length;
    this.length = at;
    return true;
  }
}

/**
 * Writes an integer from 0 to 2^53 − 1 at offset `at`. Handles only the frequent cases of one and two bytes itself, so that the function is
 * small enough for V8 to inline.
 * @returns the offset after the integer
 */
export function putUnsigned(bytes: Uint8Array, at: number, value: number): number {
  if (value < 128) {
    bytes[at] = value;
    return at + 1;
  }
  if (value > 0x3fff) return putLong(bytes, at, value);
  bytes[at] = (value & 127) | 128;
  bytes[at + 1] = value >> 7;
  return at + 2;
}

/** Like {@link putUnsigned}, for an integer of at most 52 bits plus sign. */
export function putSigned(bytes: Uint8Array, at: number, value: number): number {
  return putUnsigned(bytes, at, value < 0 ? -value * 2 - 1 : value * 2);
}

function putLong(bytes: Uint8Array, start: number, value: number): number {
  let at = start;
  let rest = value;
  while (rest > 0x7fffffff) {
    bytes[at++] = (rest % 128) | 128;
    rest = floor(rest / 128);
  }
  while (rest > 127) {
    bytes[at++] = (rest & 127) | 128;
    rest >>>= 7;
  }
  bytes[at] = rest;
  return at + 1;
}

/** Captured at startup, because the tracer observes the program's calls. */
const { store } = Atomics;
