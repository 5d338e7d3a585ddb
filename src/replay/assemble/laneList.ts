// The lanes of a trace. Each snapshot describes them again, and they keep their indexes.

import type { Lane } from '../../model/trace/trace.ts';

export class LaneList {
  readonly lanes: Lane[] = [];
  readonly #indexOf = new Map<string, number>();
  #order: number[] = [];
  /** By lane: the last snapshot that had it. */
  readonly #snapshotOf: number[] = [];
  #snapshot = 0;
  /** How often each key was used again since the last call of {@link takeOrder}. */
  readonly #repeats = new Map<string, number>();

  /**
   * Returns the lane's index. `key` identifies the lane in all snapshots, and does not start with `#`. Lanes with the same key are
   * distinguished by their order.
   */
  set(key: string, lane: Lane): number {
    const previous = this.#indexOf.get(key) ?? -1;
    if (previous >= 0 && this.#snapshotOf[previous] === this.#snapshot) {
      const ordinal = (this.#repeats.get(key) ?? 0) + 1;
      this.#repeats.set(key, ordinal);
      return this.set(`#${ordinal} ${key}`, lane);
    }
    const index = this.setAt(previous, lane);
    this.#indexOf.set(key, index);
    return index;
  }

  has(key: string): boolean {
    return this.#indexOf.has(key);
  }

  /** Like {@link set}, for a caller that knows the lane's previous index; −1 for a new lane. */
  setAt(previous: number, lane: Lane): number {
    const index = previous < 0 ? this.lanes.length : previous;
    this.lanes[index] = lane;
    this.#snapshotOf[index] = this.#snapshot;
    this.#order.push(index);
    return index;
  }

  /** Returns the lanes that were set since the last call, in that order. */
  takeOrder(): readonly number[] {
    const order = this.#order;
    this.#order = [];
    this.#snapshot++;
    this.#repeats.clear();
    return order;
  }
}
