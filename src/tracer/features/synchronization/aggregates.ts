// Records which promises are combined by Promise.all, allSettled, any and race. Called by the probes around these calls.

import { util } from '../../base/nodeUtil.ts';
import type { Recorder } from '../../recording/recorder.ts';

const { types } = util;

/**
 * Neither the function nor its argument is modified. During the call, the runtime adds a reaction to each member, and the
 * promises of these reactions show which members they are derived from. If iterating over the argument runs code of the
 * program, which could create other promises, nothing is recorded.
 */
export class Aggregates {
  readonly #recorder: Recorder;
  /** The number of promises created before the call; −1 if the call is not recorded. */
  #before = -1;
  #mode = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  /** `mode`: code in aggregateModes. */
  begin(members: unknown, mode: number): void {
    this.#mode = mode;
    this.#before = isPlain(members) ? this.#recorder.promises : -1;
  }

  /** `promise`: the id of the call's result, which is the first promise that the call creates. */
  end(promise: number): void {
    const before = this.#before;
    this.#before = -1;
    if (before < 0 || promise !== before + 1) return;
    this.#recorder.begin().aggregate(this.#mode, promise, this.#recorder.promises - before);
  }
}

/** Whether iterating over the value runs no code of the program. */
function isPlain(members: unknown): boolean {
  return (
    (Array.isArray(members) && !types.isProxy(members)) ||
    types.isSet(members) ||
    types.isMapIterator(members) ||
    types.isSetIterator(members)
  );
}
