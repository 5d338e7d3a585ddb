// A hash table from pairs of integers to positive integers, in a third of the memory of nested maps.

import { freeColumn } from '../../model/columns/freeColumn.ts';

/** The two keys, and the value, which is 0 in a free slot. */
const slotLength = 3;
/** Random, so that a trace can't choose keys that collide. */
const [firstFactor, secondFactor] = [0, 1].map(() => (Math.random() * 2 ** 32) | 1);

/** Open addressing with linear probing. Expected O(1) per call. */
export class PairTable {
  #bits = 6;
  #slots = new Int32Array(slotLength << this.#bits);
  #size = 0;

  /** 0 if the pair has no value. */
  get(first: number, second: number): number {
    return this.#slots[this.#find(first, second) + 2];
  }

  /** The pair must not have a value yet. */
  add(first: number, second: number, value: number): void {
    if (++this.#size > 0.7 * 2 ** this.#bits) this.#grow();
    this.#put(first, second, value);
  }

  /** Frees the memory at once. The table must not be used afterwards. */
  release(): void {
    freeColumn(this.#slots);
  }

  #put(first: number, second: number, value: number): void {
    const at = this.#find(first, second);
    this.#slots[at] = first;
    this.#slots[at + 1] = second;
    this.#slots[at + 2] = value;
  }

  /** The start of the pair's slot, or of the free one where it belongs. */
  #find(first: number, second: number): number {
    const slots = this.#slots;
    const sum = Math.imul(first, firstFactor) + Math.imul(second, secondFactor);
    let at = (Math.imul(sum ^ (sum >>> 15), 0x85eb_ca6b) >>> (32 - this.#bits)) * slotLength;
    while (slots[at + 2] !== 0 && (slots[at] !== first || slots[at + 1] !== second)) at = (at + slotLength) % slots.length;
    return at;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(slotLength << ++this.#bits);
    for (let at = 0; at < old.length; at += slotLength) if (old[at + 2] !== 0) this.#put(old[at], old[at + 1], old[at + 2]);
    freeColumn(old);
  }
}
