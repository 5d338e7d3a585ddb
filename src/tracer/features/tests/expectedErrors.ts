// Records that the program has prepared for the uncaught error or unhandled rejection that is being reported, or has handled it later.

import { EventEmitter } from 'node:events';
import type { Recorder } from '../../recording/recorder.ts';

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
  /** By promise: the id of its unhandled rejection. */
  readonly #rejections = new WeakMap<object, number>();
  #lastId = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  beforeTest(): void {
    this.#ofRunner ??= { uncaughtException: listenersOf('uncaughtException'), unhandledRejection: listenersOf('unhandledRejection') };
  }

  /** To be called before the mark of the error. */
  beforeListeners(event: FailureEvent, promise: unknown): void {
    const ofRunner = this.#ofRunner?.[event];
    // The wrapper that `once` creates has the property.
    const isPrepared = (listener: object): boolean => (ofRunner ? !ofRunner.includes(listener) : Object.hasOwn(listener, 'listener'));
    if (listenersOf(event).some(isPrepared) || (ofRunner && process.hasUncaughtExceptionCaptureCallback()))
      this.#recorder.observe('errorExpected', 0, {});
    if (ofRunner === undefined || typeof promise !== 'object' || promise === null) return;
    this.#rejections.set(promise, ++this.#lastId);
    this.#recorder.observe('rejection', 0, { id: this.#lastId, isHandled: false });
  }

  onRejectionHandled(promise: unknown): void {
    const id = this.#rejections.get(promise as object);
    if (id !== undefined) this.#recorder.observe('rejection', 0, { id, isHandled: true });
  }
}
