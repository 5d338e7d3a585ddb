// Decides at which level a thread records: `full` until that is expensive, and a closer look on demand or within a budget.

import { defaultThresholds } from '../../../model/contract/launch.ts';
import type { LevelOption, LookReason } from '../../../model/contract/levels.ts';

/** `full`: the thread has never been at `watch`. A reason: it takes a closer look. */
export type Detail = 'full' | 'watch' | LookReason;

const second = 1e9;
/** With `auto`, a thread changes to `watch` if it is older than this, has this many records, and has this rate for a second. */
const minFullNs = 5 * second;
const minRecords = 2e6;
const maxRecordsPerSecond = 100_000;

/** Automatic looks take at most this part of the time, apart from a burst. A look at most doubles the CPU time while it lasts. */
const lookShare = 0.05;
const maxBurstLooks = 3;

/** All times are those of the clock. */
export class LevelPolicy {
  /** End of the look that the user has requested. */
  demandedUntilNs = 0;
  isFull: boolean;
  readonly #startNs: number;
  #secondStartNs: number;
  #recordsBefore = 0;
  #reason: LookReason = 'stall';
  #lookUntilNs = 0;
  readonly #lookNs: number;
  #budgetNs: number;
  #budgetAtNs = 0;

  constructor(option: Exclude<LevelOption, 'full'>, startNs: number, lookNs: number = defaultThresholds.lookNs) {
    this.#lookNs = lookNs;
    this.#budgetNs = maxBurstLooks * lookNs;
    this.isFull = option === 'auto';
    this.#startNs = this.#secondStartNs = startNs;
  }

  /** `records`: how many the thread has so far. `runsTests`: its findings need full detail. */
  detailAt(timeNs: number, records: number, runsTests: boolean): Detail {
    if (this.isFull && !runsTests && this.#isExpensive(timeNs, records)) this.isFull = false;
    if (this.isFull) return 'full';
    if (timeNs < this.demandedUntilNs) return 'on demand';
    return timeNs < this.#lookUntilNs ? this.#reason : 'watch';
  }

  /** Starts a look, unless the thread has full detail anyway or the budget is used up. @returns whether it did */
  lookCloser(reason: LookReason, timeNs: number): boolean {
    if (this.isFull || timeNs < Math.max(this.#lookUntilNs, this.demandedUntilNs)) return false;
    const lookNs = this.#lookNs;
    this.#budgetNs = Math.min(maxBurstLooks * lookNs, this.#budgetNs + (timeNs - this.#budgetAtNs) * lookShare);
    this.#budgetAtNs = timeNs;
    if (this.#budgetNs < lookNs) return false;
    this.#budgetNs -= lookNs;
    this.#reason = reason;
    this.#lookUntilNs = timeNs + lookNs;
    return true;
  }

  #isExpensive(timeNs: number, records: number): boolean {
    const passedNs = timeNs - this.#secondStartNs;
    if (passedNs < second) return false;
    const rate = ((records - this.#recordsBefore) * second) / passedNs;
    this.#secondStartNs = timeNs;
    this.#recordsBefore = records;
    return rate > maxRecordsPerSecond && records >= minRecords && timeNs - this.#startNs >= minFullNs;
  }
}
