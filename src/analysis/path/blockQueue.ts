// A priority queue of blocks, as a binary heap.

import type { SliceIndex } from '../../model/trace/indexes.ts';

export class BlockQueue {
  readonly #heap: SliceIndex[] = [];
  readonly #readyNs: Float64Array;

  /** `readyNs`: by block. It must not change while the block is queued. */
  constructor(readyNs: Float64Array) {
    this.#readyNs = readyNs;
  }

  add(block: SliceIndex): void {
    const heap = this.#heap;
    let at = heap.length;
    for (; at > 0 && this.#isBefore(block, heap[(at - 1) >> 1]); at = (at - 1) >> 1) heap[at] = heap[(at - 1) >> 1];
    heap[at] = block;
  }

  /** Removes the block that is ready first. */
  take(): SliceIndex | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return last;
    let at = 0;
    for (let child = 1; child < heap.length; at = child, child = 2 * at + 1) {
      if (child + 1 < heap.length && this.#isBefore(heap[child + 1], heap[child])) child++;
      if (!this.#isBefore(heap[child], last)) break;
      heap[at] = heap[child];
    }
    heap[at] = last;
    return first;
  }

  #isBefore(a: SliceIndex, b: SliceIndex): boolean {
    return (this.#readyNs[a] - this.#readyNs[b] || a - b) < 0;
  }
}
