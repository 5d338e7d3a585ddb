// Limits how many requests become activities, because a reader keeps an object for each, and a load test has millions.

import type { Nanoseconds } from '../../model/units.ts';
import type { Recorder } from '../recorder.ts';

/** 100 requests per second, and 10 while the thread is throttled. */
const intervalNs = 10e6;
const throttledIntervalNs = 100e6;
/** What was not used is saved, for up to 10,000 requests. */
const maxSavedNs = 9999 * intervalNs;
/** The note is repeated, because a flight recorder keeps only the last seconds. */
const noteIntervalNs = 5e9;

/** A token bucket in the form of one time, so that a request over the budget only costs comparisons. */
export class RequestBudget {
  readonly #note: () => void;
  #nextNs = Number.NEGATIVE_INFINITY;
  #nextNoteNs = Number.NEGATIVE_INFINITY;

  /** @param note - says in the trace that requests are missing */
  constructor(note: () => void) {
    this.#note = note;
  }

  /** Whether to record a request. */
  take(nowNs: Nanoseconds, isThrottled = false): boolean {
    if (nowNs >= this.#nextNs) {
      this.#nextNs = Math.max(this.#nextNs, nowNs - maxSavedNs) + (isThrottled ? throttledIntervalNs : intervalNs);
      return true;
    }
    if (nowNs >= this.#nextNoteNs) {
      this.#nextNoteNs = nowNs + noteIntervalNs;
      this.#note();
    }
    return false;
  }
}

/** Counts the requests that have no activity, so that the totals of a trace are true. */
export class OmittedRequests {
  readonly #recorder: Recorder;
  #count = 0;
  #failed = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  add(hasFailed: boolean): void {
    if (hasFailed) this.#failed++;
    if (this.#count++ === 0) this.#recorder.requestFlush();
  }

  /** Records the requests since the last call, at the clock's last reading. */
  record(): void {
    if (this.#count === 0) return;
    this.#recorder.observe('omittedRequests', 0, { count: this.#count, failed: this.#failed }, true);
    this.#count = this.#failed = 0;
  }
}
