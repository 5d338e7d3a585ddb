// Limits how often the probe of a site does its work.

import type { Clock } from './clock.ts';

const periodNs = 1e9;
/** Sites with the same remainder share a budget. */
const slots = 1024;

export class SiteBudgets {
  readonly #clock: Clock;
  readonly #maxPerSecond: number;
  readonly #periodEndNs = new Float64Array(slots);
  readonly #remaining = new Float64Array(slots);

  constructor(clock: Clock, maxPerSecond: number) {
    this.#clock = clock;
    this.#maxPerSecond = maxPerSecond;
  }

  take(site: number): boolean {
    const slot = site % slots;
    if (this.#clock.time > this.#periodEndNs[slot]!) {
      this.#periodEndNs[slot] = this.#clock.time + periodNs;
      this.#remaining[slot] = this.#maxPerSecond;
    }
    return this.#remaining[slot]!-- > 0;
  }
}
