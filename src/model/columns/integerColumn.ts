// A growable list of 32-bit integers. It needs half the memory of an array, and the garbage collector does not visit its items.

import { freeColumn, minFreedRows } from './freeColumn.ts';

/** The largest typed array that V8 allocates without a buffer. */
const firstCapacity = 16;
const empty = new Int32Array(0);

export class IntegerColumn {
  #values: Int32Array<ArrayBuffer>;
  #length: number;

  /** Starts with `length` zeros. */
  constructor(length = 0) {
    this.#values = length === 0 ? empty : new Int32Array(length);
    this.#length = length;
  }

  get length(): number {
    return this.#length;
  }

  push(value: number): void {
    if (this.#length === this.#values.length) {
      const larger = new Int32Array(Math.max(firstCapacity, this.#length * 2));
      larger.set(this.#values);
      freeColumn(this.#values);
      this.#values = larger;
    }
    this.#values[this.#length++] = value;
  }

  at(index: number): number {
    return this.#values[index]!;
  }

  set(index: number, value: number): void {
    this.#values[index] = value;
  }

  /** A copy of the values as unsigned numbers, optionally reordered by a list of indexes. */
  take(order?: Uint32Array): Uint32Array<ArrayBuffer> {
    const result = new Uint32Array(order?.length ?? this.#length);
    for (let i = 0; i < result.length; i++) result[i] = this.#values[order === undefined ? i : order[i]!]!;
    return result;
  }

  /** Like {@link take}, but without a copy. The list is empty afterwards. */
  drain(): Uint32Array<ArrayBuffer> {
    const values = this.#length < minFreedRows ? this.take() : new Uint32Array(this.#values.buffer, 0, this.#length);
    this.#values = empty;
    this.#length = 0;
    return values;
  }

  /** Empties the list, and frees its memory at once. */
  clear(): void {
    freeColumn(this.#values);
    this.#values = empty;
    this.#length = 0;
  }

  takeBytes(order?: Uint32Array): Uint8Array<ArrayBuffer> {
    return new Uint8Array(this.take(order));
  }
}
