// Knows the last time at which the thread has certainly polled its sockets. An answer that it reads later arrived after that time.

import { performance } from 'node:perf_hooks';

// Captured at startup, because the program may replace it.
const { nodeTiming } = performance;

/**
 * Two facts prove a poll. The event loop has been idle, which it is only while no socket has anything to read. Or the flush timer has
 * run twice, which takes a whole turn of the loop. Times are those of the recorder's clock.
 */
export class Polls {
  /** Known at the last run of the timer. */
  #polledNs = 0;
  #timerNs = 0;
  #idleNsAtTimer = Number.POSITIVE_INFINITY;

  get lastNs(): number {
    const idleNs = nodeTiming.idleTime * 1e6 - this.#idleNsAtTimer;
    return idleNs > 0 ? this.#timerNs + idleNs : this.#polledNs;
  }

  /** @param hasTurned - whether the loop has polled since the last call, and has handled all that it found */
  onTimer(nowNs: number, hasTurned: boolean): void {
    const { lastNs } = this;
    this.#polledNs = hasTurned && lastNs < this.#timerNs ? this.#timerNs : lastNs;
    this.#timerNs = nowNs;
    this.#idleNsAtTimer = nodeTiming.idleTime * 1e6;
  }
}
