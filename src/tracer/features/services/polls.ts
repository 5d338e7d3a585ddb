// Knows the last time at which the thread has certainly polled its sockets. An answer that it reads later arrived after that time.

import { performance } from 'node:perf_hooks';

// Captured at startup, because the program may replace it.
const { nodeTiming } = performance;

/** The part of a command's time for which the timer may pause on an idle thread. */
const pauseShare = 1 / 16;

/**
 * Two facts prove a poll. The event loop has been idle, which it is only while no socket has anything to read. Or the flush timer has
 * run twice, which takes a whole turn of the loop. Times are those of the recorder's clock.
 */
export class Polls {
  /** Known at the last run of the timer. */
  #polledNs = 0;
  #timerNs = 0;
  #idleNsAtTimer = Number.POSITIVE_INFINITY;
  /** Whether the loop was idle for most of the time between the last two runs of the timer. */
  #wasIdle = false;

  get lastNs(): number {
    const idleNs = nodeTiming.idleTime * 1e6 - this.#idleNsAtTimer;
    return idleNs > 0 ? this.#timerNs + idleNs : this.#polledNs;
  }

  /** @param hasTurned - whether the loop has polled since the last call, and has handled all that it found */
  onTimer(nowNs: number, hasTurned: boolean): void {
    const { lastNs } = this;
    this.#polledNs = hasTurned && lastNs < this.#timerNs ? this.#timerNs : lastNs;
    this.#wasIdle = lastNs - this.#timerNs > (nowNs - this.#timerNs) / 2;
    this.#timerNs = nowNs;
    this.#idleNsAtTimer = nodeTiming.idleTime * 1e6;
  }

  /**
   * How long the timer may pause while a command waits since `sinceNs`. It can't stop: a thread that gets busy with short callbacks
   * would then seem not to poll. An idle thread wakes up about 20 times while the wait doubles.
   */
  pauseMs(sinceNs: number): number {
    return this.#wasIdle ? ((this.#timerNs - sinceNs) * pauseShare) / 1e6 : 0;
  }
}
