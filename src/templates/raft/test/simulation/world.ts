// Virtual time: everything that happens in a simulation, in order, in one thread and without waiting.

import { trace } from '../../src/annotations.ts';
import { Random } from './random.ts';

export class World {
  nowMs = 0;
  readonly random: Random;
  readonly log: string[] = [];
  readonly #isLogged: boolean;
  /** Sorted by time, the next one last. */
  readonly #events: { readonly timeMs: number; readonly run: () => void }[] = [];

  constructor(seed: number, isLogged = false) {
    this.random = new Random(seed);
    this.#isLogged = isLogged;
  }

  /** Events at the same time run in the order in which they were planned. */
  after(delayMs: number, run: () => void): void {
    const timeMs = this.nowMs + delayMs;
    let low = 0;
    let high = this.#events.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#events[middle]!.timeMs > timeMs) low = middle + 1;
      else high = middle;
    }
    this.#events.splice(low, 0, { timeMs, run });
  }

  run(untilMs: number): void {
    while ((this.#events.at(-1)?.timeMs ?? Number.POSITIVE_INFINITY) <= untilMs) {
      const { timeMs, run } = this.#events.pop()!;
      this.nowMs = timeMs;
      run();
    }
    this.nowMs = untilMs;
  }

  /** Tells Trace Concurrency what happens, in virtual time. */
  publish(annotate: () => object): void {
    if (this.#isLogged && trace.hasSubscribers) trace.publish({ ...annotate(), timeMs: this.nowMs });
  }

  write(describe: () => string): void {
    if (this.#isLogged) this.log.push(`${this.nowMs.toFixed(1).padStart(8)} ms  ${describe()}`);
  }
}
