// Records that the program has prepared for the uncaught error or unhandled rejection that is being reported.

import { EventEmitter } from 'node:events';
import type { Recorder } from '../recorder.ts';

type FailureEvent = 'uncaughtException' | 'unhandledRejection';

// Captured at startup, because the program may replace it.
const { rawListeners } = EventEmitter.prototype;

function listenersOf(event: FailureEvent): readonly object[] {
  return Reflect.apply(rawListeners, process, [event]);
}

export class ExpectedErrors {
  readonly #recorder: Recorder;
  /** Those that were there before the first test. An error that reaches only them fails the run. */
  #ofRunner: Readonly<Record<FailureEvent, readonly object[]>> | undefined;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  beforeTest(): void {
    this.#ofRunner ??= { uncaughtException: listenersOf('uncaughtException'), unhandledRejection: listenersOf('unhandledRejection') };
  }

  /** To be called before the mark of the error. */
  beforeListeners(event: FailureEvent): void {
    const ofRunner = this.#ofRunner?.[event];
    // The wrapper that `once` creates has the property.
    const isPrepared = (listener: object): boolean => (ofRunner ? !ofRunner.includes(listener) : Object.hasOwn(listener, 'listener'));
    if (listenersOf(event).some(isPrepared) || (ofRunner && process.hasUncaughtExceptionCaptureCallback()))
      this.#recorder.observe('errorExpected', 0, {});
  }
}
