// Limits how many requests become activities, because a reader keeps an object for each, and a load test has millions.

import type { Nanoseconds } from '../../../model/units.ts';
import type { Recorder } from '../../recording/recorder.ts';

/** What was not used is saved, for up to `burst` requests. */
const defaultRate = { perSecond: 100, burst: 10_000 };
/** At level `watch`, a recorded request costs about 0.1 ms. So once this many have had no record, only 10 a second get one. */
const heavyLoad = 10;
const sparingIntervalNs = 100e6;
/** For the same reason, a burst is only 1,000 requests there. */
const sparingSavedNs = 9.99e9;
/** Bounds how long a load is remembered: one second if it stops, and ten if it stays just below the budget. */
const maxRefused = 10 * heavyLoad;
/** The note is repeated, because a flight recorder keeps only the last seconds. */
const noteIntervalNs = 5e9;

/** A token bucket in the form of one time, so that a request over the budget only costs comparisons. */
export class RequestBudget {
  readonly #note: () => void;
  readonly #intervalNs: number;
  readonly #maxSavedNs: number;
  #nextNs = Number.NEGATIVE_INFINITY;
  /** The recent requests without a record. Each record makes up for {@link heavyLoad} of them. */
  #refused = 0;
  #nextNoteNs = Number.NEGATIVE_INFINITY;

  /** @param note - says in the trace that requests are missing */
  constructor(note: () => void, { perSecond, burst }: typeof defaultRate = defaultRate) {
    this.#note = note;
    this.#intervalNs = 1e9 / perSecond;
    this.#maxSavedNs = (burst - 1) * this.#intervalNs;
  }

  /** Counts a request that was not asked about. */
  skip(): void {
    if (this.#refused < maxRefused) this.#refused++;
  }

  /** Whether to record a request. `isSparing`: at level `watch`. */
  take(nowNs: Nanoseconds, isSparing = false): boolean {
    if (nowNs >= this.#nextNs) {
      const savedNs = isSparing ? sparingSavedNs : this.#maxSavedNs;
      this.#nextNs =
        Math.max(this.#nextNs, nowNs - savedNs) + (isSparing && this.#refused >= heavyLoad ? sparingIntervalNs : this.#intervalNs);
      this.#refused = this.#refused > heavyLoad ? this.#refused - heavyLoad : 0;
      return true;
    }
    this.skip();
    if (nowNs >= this.#nextNoteNs) {
      this.#nextNoteNs = nowNs + noteIntervalNs;
      this.#note();
    }
    return false;
  }
}

interface Counts {
  readonly count: number;
  readonly failed: number;
}

/** Counts the requests or jobs that have no activity, so that the totals of a trace are true. */
export class OmittedActivities {
  readonly #recorder: Recorder;
  readonly #write: (counts: Counts) => void;
  #count = 0;
  #failed = 0;

  constructor(recorder: Recorder, write: (counts: Counts) => void) {
    this.#recorder = recorder;
    this.#write = write;
  }

  add(hasFailed: boolean): void {
    if (hasFailed) this.#failed++;
    if (this.#count++ === 0) this.#recorder.requestFlush();
  }

  /** Records those since the last call. */
  record(): void {
    if (this.#count === 0) return;
    this.#write({ count: this.#count, failed: this.#failed });
    this.#count = this.#failed = 0;
  }
}
