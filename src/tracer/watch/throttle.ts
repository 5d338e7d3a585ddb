// Decides when a thread at level `watch` is throttled, which bounds the time and the space that its records take.

const second = 1e9;
const maxCallsPerSecond = 10_000;
const maxRequestsPerSecond = 2000;

/** Totals since the start of the thread. */
export interface Load {
  readonly timeNs: number;
  readonly requests: number;
  readonly calls: number;
  /** The calls that were recorded at level `watch`. */
  readonly recordedCalls: number;
}

export class Throttle {
  #isOn = false;
  #before: Load;

  constructor(startNs: number) {
    this.#before = { timeNs: startNs, requests: 0, calls: 0, recordedCalls: 0 };
  }

  /** Ends when the load is half of the limit. A throttled thread records few calls, so then all of its calls count. */
  isOnAt(load: Load): boolean {
    const rateOf = (key: keyof Load): number => ((load[key] - this.#before[key]) * second) / (load.timeNs - this.#before.timeNs);
    if (load.timeNs - this.#before.timeNs < second) return this.#isOn;
    const part = Math.max(rateOf('requests') / maxRequestsPerSecond, rateOf(this.#isOn ? 'calls' : 'recordedCalls') / maxCallsPerSecond);
    this.#isOn = part > (this.#isOn ? 1 / 2 : 1);
    this.#before = load;
    return this.#isOn;
  }
}
