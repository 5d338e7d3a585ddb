// Records the start and the end of tests as activities.

import { maskUrls } from '../../model/texts/secrets.ts';
import { isInPackage } from '../../model/userCode.ts';
import type { ActivityOutcome } from '../../model/vocabulary.ts';
import type { Activity, ActivityResult } from '../activity.ts';
import type { Loading } from '../loading/installLoading.ts';
import { ErrorSites } from '../marks/failureMarks.ts';
import { util } from '../patching/nodeUtil.ts';
import { guarded } from '../patching/patchMethod.ts';
import type { Recorder } from '../recorder.ts';

const maxMessageLength = 200;

/** Tests are identified by the runner's own objects. Records are flushed at once, because runners kill their workers. */
export class TestRecorder {
  readonly #recorder: Recorder;
  readonly #placeOf: Loading['placeOf'];
  readonly #recordsMessages: boolean;
  readonly #sites: ErrorSites;
  readonly #running = new WeakMap<object, Activity>();

  constructor(recorder: Recorder, placeOf: Loading['placeOf'], recordsMessages: boolean) {
    this.#recorder = recorder;
    this.#placeOf = placeOf;
    this.#recordsMessages = recordsMessages;
    this.#sites = new ErrorSites(recorder);
  }

  /** `titles`: of the enclosing suites and of the test. Does nothing if the test is running. */
  start(test: object, titles: readonly string[]): void {
    if (this.#running.has(test)) return;
    this.#running.set(test, this.#recorder.startActivity('test', maskUrls(titles.join(' › '))));
    this.#recorder.flush();
  }

  /** Whether the worker has no more tests to run. Its runner may then kill it as soon as it has answered. */
  setFinished(isFinished: boolean): void {
    this.#recorder.expectsKill = isFinished;
    if (isFinished) this.#recorder.suspendBuffering();
  }

  /** Does nothing unless the test is running. */
  end(test: object, outcome: ActivityOutcome, error?: unknown): void {
    const activity = this.#running.get(test);
    if (activity === undefined) return;
    this.#running.delete(test);
    const result = { outcome };
    if (outcome === 'failed' || outcome === 'retried') guarded(() => Object.assign(result, this.#describe(error)));
    this.#recorder.endActivity(activity, result);
    this.#recorder.flush();
  }

  /** Unlike elsewhere in the tracer, getters of the error may run: the runner reads the same properties for its report. */
  #describe(error: unknown): Pick<ActivityResult, 'detail' | 'site'> {
    const { message, stack }: Partial<Error> = typeof error === 'string' ? { message: error } : Object(error);
    const place = this.#placeOf({ message, stack }, this.#recordsMessages);
    const text = this.#recordsMessages && typeof message === 'string' ? message.trimStart().split('\n', 1)[0]! : '';
    return {
      detail: maskUrls(util.stripVTControlCharacters(text)).slice(0, maxMessageLength),
      site: place === undefined || isInPackage(place.file) ? 0 : this.#sites.siteOf(place),
    };
  }
}
