// Learns which async functions never really wait: their calls succeed, soon, and before the event loop starts another callback.

import { tickNs } from '../../../model/contract/levels.ts';
import type { Clock } from '../../base/clock.ts';

/** So many calls in a row show the pattern. */
const minStreak = 200;
/** Sites with higher ids are never folded. */
export const maxSites = 0x40000;
/** Calls whose ids differ by a multiple of this share a slot. The earlier one then counts as one that has waited. */
const slots = 1024;

export class CallPatterns {
  readonly #clock: Clock;
  readonly #loop: { readonly callbacks: number };
  readonly #streaks = new Uint8Array(maxSites);
  /** By slot: the call in progress, or 0, with its site and its start. */
  readonly #tasks = new Float64Array(slots);
  readonly #sites = new Int32Array(slots);
  readonly #callbacks = new Float64Array(slots);
  readonly #startNs = new Float64Array(slots);

  constructor(clock: Clock, loop: { readonly callbacks: number }) {
    this.#clock = clock;
    this.#loop = loop;
  }

  neverWaits(site: number): boolean {
    return this.#streaks[site] === minStreak;
  }

  started(task: number, site: number): void {
    const slot = task % slots;
    if (this.#tasks[slot] !== 0) this.#streaks[this.#sites[slot]!] = 0;
    this.#tasks[slot] = task;
    this.#sites[slot] = site;
    this.#callbacks[slot] = this.#loop.callbacks;
    this.#startNs[slot] = this.#clock.time;
  }

  ended(task: number, hasFailed: boolean): void {
    const slot = task % slots;
    if (this.#tasks[slot] !== task) return;
    this.#tasks[slot] = 0;
    const site = this.#sites[slot]!;
    const hasWaited = this.#callbacks[slot] !== this.#loop.callbacks || this.#clock.time - this.#startNs[slot]! > tickNs;
    if (hasFailed || hasWaited) this.#streaks[site] = 0;
    else if (!this.neverWaits(site)) this.#streaks[site]!++;
  }
}
