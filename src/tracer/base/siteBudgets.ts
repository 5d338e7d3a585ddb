// Limits how often the probe of a site does its work.

import type { TracerLimit } from '../../model/kinds/tracerLimits.ts';
import type { Clock } from './clock.ts';
import { refuse } from './refusals.ts';

const periodNs = 1e9;
/** Sites with the same remainder share a budget. */
const slots = 1024;

export class SiteBudgets {
  readonly #clock: Clock;
  readonly #limit: TracerLimit;
  readonly #maxPerSecond: number;
  readonly #periodEndNs = new Float64Array(slots);
  readonly #remaining = new Float64Array(slots);
  readonly #reserves = new Float64Array(slots);

  /** `reserve`: how often each site may exceed its rate in all, as when a program reads a list at its start. */
  constructor(clock: Clock, maxPerSecond: number, limit: TracerLimit = 'repeats', reserve = 0) {
    this.#reserves.fill(reserve);
    this.#limit = limit;
    this.#clock = clock;
    this.#maxPerSecond = maxPerSecond;
  }

  take(site: number): boolean {
    const slot = site % slots;
    if (this.#clock.time > this.#periodEndNs[slot]!) {
      this.#periodEndNs[slot] = this.#clock.time + periodNs;
      this.#remaining[slot] = this.#maxPerSecond;
    }
    return this.#remaining[slot]!-- > 0 || this.#reserves[slot]!-- > 0 || (refuse(this.#limit) ?? false);
  }
}
