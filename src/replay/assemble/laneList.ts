// The lanes of a trace. Each snapshot describes them again, and they keep their indexes.

import type { Lane } from '../../model/trace/trace.ts';

export class LaneList {
  readonly lanes: Lane[] = [];
  readonly #indexOf = new Map<string, number>();
  #order: number[] = [];
  /** How often each key was used since the last call of {@link takeOrder}. */
  readonly #uses = new Map<string, number>();

  /** Returns the lane's index. `key` identifies the lane in all snapshots; lanes with the same key are distinguished by their order. */
  set(key: string, lane: Lane): number {
    const ordinal = this.#uses.get(key) ?? 0;
    this.#uses.set(key, ordinal + 1);
    const unique = `${ordinal} ${key}`;
    const index = this.setAt(this.#indexOf.get(unique) ?? -1, lane);
    this.#indexOf.set(unique, index);
    return index;
  }

  has(key: string): boolean {
    return this.#indexOf.has(`0 ${key}`);
  }

  /** Like {@link set}, for a caller that knows the lane's previous index; −1 for a new lane. */
  setAt(previous: number, lane: Lane): number {
    const index = previous < 0 ? this.lanes.length : previous;
    this.lanes[index] = lane;
    this.#order.push(index);
    return index;
  }

  /** Returns the lanes that were set since the last call, in that order. */
  takeOrder(): readonly number[] {
    const order = this.#order;
    this.#order = [];
    this.#uses.clear();
    return order;
  }
}
