// Records which code counts as the user's, and whether any of it was instrumented.

import type { Recorder } from '../recording/recorder.ts';

export class UserCodeFacts {
  readonly #recorder: Recorder;
  readonly #included: readonly string[];
  #checkpoints = -1;
  #isInstrumented: boolean | undefined;

  constructor(recorder: Recorder, included: readonly string[] = []) {
    this.#recorder = recorder;
    this.#included = included;
    this.repeat();
  }

  /** To be called for each file of the program. One that needs no probes counts as instrumented. */
  noteFile(isInstrumented: boolean): void {
    if (this.#isInstrumented === true || this.#isInstrumented === isInstrumented) return;
    this.#isInstrumented = isInstrumented;
    this.#recorder.observe('fileLoaded', 0, { isInstrumented });
  }

  /** Repeats the paths after a checkpoint, because a reader may start there. */
  repeat(): void {
    if (this.#checkpoints === this.#recorder.checkpoints) return;
    this.#checkpoints = this.#recorder.checkpoints;
    for (let at = 0; at < this.#included.length; at++) this.#recorder.observe('pathIncluded', 0, { path: this.#included[at]! });
  }
}
