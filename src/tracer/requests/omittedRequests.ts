// Counts the requests that have no activity, so that the totals of a trace are true.

import type { Recorder } from '../recorder.ts';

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
