// Growable numeric columns for building a tile.

import type { IntegerColumn } from '../model/columns/integerColumn.ts';

/** A growable column of numbers, returned as Float32. */
export class FloatColumn {
  #values: Float32Array<ArrayBuffer> = new Float32Array(256);
  #length = 0;

  push(value: number): void {
    if (this.#length === this.#values.length) {
      const larger = new Float32Array(this.#length * 2);
      larger.set(this.#values);
      this.#values = larger;
    }
    this.#values[this.#length++] = value;
  }

  /** The values, optionally reordered by a list of indexes. */
  take(order?: Uint32Array): Float32Array<ArrayBuffer> {
    if (order === undefined) return this.#values.slice(0, this.#length);
    const result = new Float32Array(order.length);
    for (let i = 0; i < order.length; i++) result[i] = this.#values[order[i]];
    return result;
  }
}

/** Indexes of `keys` in order of their key; stable. Keys are integers below `keyCount`. O(n + keyCount). */
export function orderByKey(keys: IntegerColumn, keyCount: number): Uint32Array {
  const next = new Uint32Array(keyCount + 1);
  for (let i = 0; i < keys.length; i++) next[keys.at(i) + 1]++;
  for (let key = 0; key < keyCount; key++) next[key + 1] += next[key];
  const order = new Uint32Array(keys.length);
  for (let i = 0; i < keys.length; i++) order[next[keys.at(i)]++] = i;
  return order;
}
