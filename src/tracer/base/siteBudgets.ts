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
  readonly #maxReserve: number;
  readonly #periodEndNs = new Float64Array(slots);
  readonly #remaining = new Float64Array(slots);
  readonly #reserves = new Float64Array(slots);

  /** `reserve`: by how many uses a site may exceed its rate, as when a program reads a list. Quiet times refill it. */
  constructor(clock: Clock, maxPerSecond: number, limit: TracerLimit = 'repeats', reserve = 0) {
    this.#reserves.fill(reserve);
    this.#maxReserve = reserve;
    this.#limit = limit;
    this.#clock = clock;
    this.#maxPerSecond = maxPerSecond;
  }

  take(site: number): boolean {
    const slot = site % slots;
    if (this.#clock.time > this.#periodEndNs[slot]!) this.#startPeriod(slot);
    return this.#remaining[slot]!-- > 0 || this.#reserves[slot]!-- > 0 || (refuse(this.#limit) ?? false);
  }

  #startPeriod(slot: number): void {
    const idlePeriods = (this.#clock.time - this.#periodEndNs[slot]!) / periodNs;
    const unused = Math.max(0, this.#remaining[slot]!) + Math.floor(idlePeriods * this.#maxPerSecond);
    this.#reserves[slot] = Math.min(this.#maxReserve, Math.max(0, this.#reserves[slot]!) + unused);
    this.#periodEndNs[slot] = this.#clock.time + periodNs;
    this.#remaining[slot] = this.#maxPerSecond;
  }
}
