// Holds calls of probes and promise hooks back, so that they can be run later or dropped.

import type { Clock } from '../../base/clock.ts';

export type Step = (a: never, b: never, c: never) => unknown;

const width = 4;

export class HeldSteps {
  /** A function and three arguments for each step. Its length stays, because V8 would allocate it again. */
  readonly #items: unknown[] = [];
  readonly #clock: Clock;
  count = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(step: Step, a: unknown, b?: unknown, c?: unknown): void {
    const items = this.#items;
    const at = this.count * width;
    items[at] = step;
    items[at + 1] = a;
    items[at + 2] = b;
    items[at + 3] = c;
    this.count++;
  }

  /** Runs the steps from `from` up to `to` as if they had all happened at `timeNs`. */
  run(from: number, to: number, timeNs: number): void {
    const items = this.#items as never[];
    this.#clock.whileStopped(timeNs, () => {
      for (let at = from * width; at < to * width; at += width) (items[at]! as Step)(items[at + 1]!, items[at + 2]!, items[at + 3]!);
    });
  }

  /** Lets go of the arguments, which are values of the program. */
  clear(): void {
    for (let at = this.count * width - 1; at >= 0; at--) this.#items[at] = undefined;
    this.count = 0;
  }
}
