// A map by lane for values that most lanes have. It needs a fraction of the memory of a `Map`, and never grows.

import type { LaneIndex } from '../../model/trace/indexes.ts';

export class LaneMap<Value extends object> {
  readonly #values: (Value | undefined)[];

  constructor(lanes: number) {
    this.#values = new Array(lanes);
  }

  get(lane: LaneIndex): Value | undefined {
    return this.#values[lane];
  }

  has(lane: LaneIndex): boolean {
    return this.#values[lane] !== undefined;
  }

  set(lane: LaneIndex, value: Value): void {
    this.#values[lane] = value;
  }

  values(): readonly Value[] {
    return this.#values.filter((value) => value !== undefined);
  }
}
