// Selects the items with the smallest keys without sorting all of them.

import { PriorityQueue } from '../../model/columns/priorityQueue.ts';

/** Keeps the `limit` items with the smallest keys in a max-heap. */
export class BoundedHeap<Item> {
  readonly #limit: number;
  readonly #entries = new PriorityQueue<{ readonly key: number; readonly item: Item }>((a, b) => a.key > b.key);
  /** Number of items offered. */
  total = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Calls `make` only if the item is kept. O(1) if it is not, else O(log limit). */
  offer(key: number, make: () => Item): void {
    this.total++;
    const { items } = this.#entries;
    if (items.length >= this.#limit && !(key < items[0]?.key)) return;
    this.#entries.add({ key, item: make() });
    if (items.length > this.#limit) this.#entries.take();
  }

  /** The items in order of their keys. */
  take(): Item[] {
    return this.#entries.items.toSorted((a, b) => a.key - b.key).map(({ item }) => item);
  }
}
