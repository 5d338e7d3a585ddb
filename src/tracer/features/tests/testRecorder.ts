// Records the start and the end of tests as activities.

import { titleSeparator } from '../../../model/testRunners.ts';
import { maskFailedCommand } from '../../../model/texts/errorMessages.ts';
import { maskSecrets } from '../../../model/texts/secrets.ts';
import { baseName } from '../../../model/trace/sourceLocation.ts';
import { isInPackage } from '../../../model/userCode.ts';
import type { ActivityOutcome } from '../../../model/vocabulary.ts';
import { readMessage } from '../../base/describeError.ts';
import { guarded } from '../../base/guard.ts';
import { notePrinted } from '../../base/printedTexts.ts';
import type { ErrorPlace } from '../../loading/errorPlaces.ts';
import type { Loading } from '../../loading/installLoading.ts';
import type { Activity } from '../../recording/activity.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { ErrorSites } from '../../resources/errorSites.ts';
import type { Tracer } from '../../sources/feature.ts';
import { findInjector } from '../../sources/injector.ts';
import type { RecordedResources } from '../../tasks/asyncResources.ts';
import { claim } from '../../tasks/currentActivity.ts';
import type { ExpectedErrors } from './expectedErrors.ts';
import { type Compared, failureText } from './failureText.ts';

/** An error, or what a runner reports in its place. */
interface ReportedError extends Partial<Error> {
  /** A stack that does not start with the message. */
  readonly frames?: string;
  readonly place?: ErrorPlace;
}

/** Where a test or hook is defined, or an error from there. */
type Definition = ErrorPlace | Error | undefined;

/** Tests are identified by the runner's own objects. Records are flushed at once, because runners kill their workers. */
export class TestRecorder {
  readonly #recorder: Recorder;
  readonly #resources: RecordedResources;
  readonly #placeOf: Loading['placeOf'];
  readonly #expected: ExpectedErrors;
  readonly #recordsMessages: boolean;
  readonly #sites: ErrorSites;
  readonly #contract: Tracer['contract'];
  readonly #running = new WeakMap<object, Activity>();
  #file = '';
  #hasDefined = false;

  constructor({ recorder, resources, loading, contract, stacks }: Tracer, expected: ExpectedErrors) {
    this.#expected = expected;
    this.#recorder = recorder;
    this.#resources = resources;
    this.#placeOf = loading!.placeOf;
    this.#contract = contract;
    this.#recordsMessages = contract.recordsOutput;
    this.#sites = stacks.sites;
  }

  /** Records that the thread has tests, whether or not they run. */
  define(): void {
    if (!this.#hasDefined) this.#recorder.observe('testDefined', 0, {});
    this.#hasDefined = true;
  }

  /** Records the file whose tests the thread runs now, after which a worker is named. Ignores anything but a path. */
  enterFile(path: unknown): void {
    if (typeof path !== 'string' || path === this.#file) return;
    this.#file = path;
    this.#recorder.observe('testFile', 0, { name: baseName(path) });
  }

  /**
   * `titles`: of the enclosing suites and of the test. Does nothing if the test is running.
   * `scope`: the async id of the resource in which the runner will call the function of the test, if it has one.
   */
  start(test: object, titles: readonly string[], scope?: number): void {
    if (this.#running.has(test)) return;
    this.#expected.beforeTest();
    const activity = this.#recorder.startActivity('test', nameOf(titles));
    this.#running.set(test, activity);
    findInjector(this.#contract)?.startTest(nameOf(titles));
    claim(this.#recorder, activity.id, true);
    if (scope !== undefined)
      this.#resources.watch(scope, () => {
        this.#resources.unwatch(scope);
        this.#recorder.observe('claim', 0, { activity: activity.id, claim: 'scope' });
      });
    this.#recorder.flush();
  }

  /** For a test that its source skips. Those that a filter leaves out get no record. */
  skip(titles: readonly string[]): void {
    this.#recorder.endActivity(this.#recorder.startActivity('test', nameOf(titles)), { outcome: 'skipped' });
    this.#recorder.flush();
  }

  /** For a runner that calls the function of a test right after {@link start}: to be called when that has returned. */
  returned(): void {
    this.#recorder.observe('testReturned', 0, {});
  }

  isRunning(test: object): boolean {
    return this.#running.has(test);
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
    if (outcome === 'failed' || outcome === 'retried') guarded('tests', () => Object.assign(result, this.#describe(error)));
    this.#recorder.endActivity(activity, result);
    this.#recorder.flush();
  }

  /** For a test that is about to fail. Its error may have no place, as after a timeout. */
  locate(titles: readonly string[], definition: Definition): void {
    const site = this.#siteOf(definition);
    if (site !== 0) this.#recorder.observe('failedTestDefined', site, { name: nameOf(titles) });
  }

  /** For a hook whose failure the runner attributes to no running test. `titles`: of the enclosing suites. */
  failHook(titles: readonly string[], hook: string, error: unknown, definition?: Definition): void {
    this.#failOutside([...titles, hook], true, error, definition);
  }

  /** For any other error outside of tests, such as that of a file that does not load. */
  failSuite(titles: readonly string[], error: unknown): void {
    this.#failOutside(titles, false, error);
  }

  #failOutside(titles: readonly string[], isHook: boolean, error: unknown, definition?: Definition): void {
    let { detail, site } = { detail: '', site: 0 };
    guarded('tests', () => {
      ({ detail, site } = this.#describe(error));
      site ||= this.#siteOf(definition);
    });
    this.#recorder.observe('suiteFailed', site, { name: nameOf(titles), isHook, error: detail });
    this.#recorder.flush();
  }

  /** Unlike elsewhere in the tracer, getters of the error may run: the runner reads the same properties for its report. */
  #describe(error: unknown): { detail: string; site: number } {
    const { message, stack, frames, place: given }: ReportedError = typeof error === 'string' ? { message: error } : Object(error);
    const place = given ?? this.#placeOf(frames === undefined ? { message, stack } : { message: '', stack: frames }, this.#recordsMessages);
    const site = this.#siteOf(place);
    if (!this.#recordsMessages || typeof message !== 'string') return { detail: '', site };
    const detail = failureText(maskFailedCommand({ ...readMessage(error), text: message }), error as Compared);
    notePrinted(detail);
    return { detail, site };
  }

  /** 0 unless it is in user code. */
  #siteOf(origin: Definition): number {
    const place = origin instanceof Error ? this.#placeOf(origin, true) : origin;
    return place === undefined || isInPackage(place.file) ? 0 : this.#sites.siteOf(place);
  }
}

function nameOf(titles: readonly string[]): string {
  return maskSecrets(titles.join(titleSeparator));
}
