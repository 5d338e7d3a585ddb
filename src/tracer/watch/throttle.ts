// Decides when a thread at level `watch` is throttled, so that its records take less time and space.

const second = 1e9;
const maxCallsPerSecond = 10_000;
const maxRequestsPerSecond = 2000;
/** A throttled thread can't know how many calls it would record, so it tries again after this time. */
const retryNs = 10 * second;

/** Totals since the start of the thread. */
export interface Load {
  readonly timeNs: number;
  readonly requests: number;
  /** The calls that were recorded at level `watch`. */
  readonly recordedCalls: number;
}

export class Throttle {
  #isOn = false;
  #manyCallsUntilNs = 0;
  #before: Load;

  constructor(startNs: number) {
    this.#before = { timeNs: startNs, requests: 0, recordedCalls: 0 };
  }

  isOnAt(load: Load): boolean {
    const { timeNs, requests, recordedCalls } = load;
    const before = this.#before;
    const seconds = (timeNs - before.timeNs) / second;
    if (seconds < 1) return this.#isOn;
    this.#before = load;
    if (recordedCalls - before.recordedCalls > maxCallsPerSecond * seconds) this.#manyCallsUntilNs = timeNs + retryNs;
    const maxRequests = (this.#isOn ? maxRequestsPerSecond / 2 : maxRequestsPerSecond) * seconds;
    this.#isOn = timeNs < this.#manyCallsUntilNs || requests - before.requests > maxRequests;
    return this.#isOn;
  }
}
