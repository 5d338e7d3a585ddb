// Counts the requests that have no activity, so that the totals of a trace are true.

import { observationKinds } from '../../model/kinds/observationKinds.ts';
import { codeOf } from '../../model/vocabulary.ts';
import type { Recorder } from '../recorder.ts';

const omittedRequests: number = codeOf(observationKinds, 'omittedRequests');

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
    this.#recorder.begin().observation(this.#recorder.clock.time, omittedRequests, 0, this.#count, this.#failed, '');
    this.#count = this.#failed = 0;
  }
}
