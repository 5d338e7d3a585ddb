// Records promises: their creation, their settling, and the reactions that are slices of their own.

import { ranSinceReading } from '../base/clock.ts';
import type { SafeWeakMap } from '../base/intrinsics.ts';
import { util } from '../base/nodeUtil.ts';
import { PromiseStamp } from '../base/promiseStamp.ts';
import { failedCalls } from '../base/stackOverflow.ts';
import type { Recorder } from '../recording/recorder.ts';
import { hasOwnThen } from './ownThen.ts';
import { joinHooks, type PromiseHooks } from './promiseHooks.ts';
import type { StallDetector } from './stallDetector.ts';

const { types } = util;

/**
 * Which promise V8 creates next, after an instrumented `await`. It first creates a wrapper if the value is not a promise, and
 * then always an internal promise that runs the continuation. Internal promises get no id and no records, because the
 * records of the coroutine already describe the continuation.
 */
const expected = { anything: 0, continuation: 1, continuationOfPromise: 2, hiddenWrapper: 3, wrapper: 4 } as const;
type Expected = (typeof expected)[keyof typeof expected];

/** A weak entry costs about as much as the records of a promise, so a run pays for it only at its start. */
export const maxListedPromises = 20_000;

export class Promises {
  /** The pending promises with ids up to {@link maxListedPromises}, if a feature asks for them before the first one. */
  pending: SafeWeakMap<object, true> | undefined;
  /** Is called after the record of a promise that has a parent, but no site. */
  onDerived: (() => void) | undefined;
  /** Further hooks, which must not throw. They are set before {@link hooks} is read, and cost nothing otherwise. */
  follower: Required<PromiseHooks> | undefined;
  readonly #recorder: Recorder;
  readonly #stallDetector: StallDetector;
  private expected: Expected = expected.anything;
  /** Id of the awaited promise. Cheaper to store than the promise: a reference from an old object to a young one costs GC bookkeeping. */
  private awaitedId = 0;
  /** The awaited promise, if it has no id. */
  private awaited: unknown;
  /** Whether the next promise to settle is a wrapper without id. */
  private skipsNextSettle = false;

  constructor(recorder: Recorder, stallDetector: StallDetector) {
    this.#recorder = recorder;
    this.#stallDetector = stallDetector;
    // Compiles the constructors, which needs much more of the stack than running them.
    new PromiseStamp({}, 0);
  }

  get hooks(): PromiseHooks {
    return this.follower === undefined ? this.#createHooks() : joinHooks(this.follower, this.#createHooks());
  }

  #createHooks(): Required<PromiseHooks> {
    return {
      // An exception that leaves a hook ends the program. `before` and `after` are called on an empty stack.
      init: (promise: Promise<unknown>, parent: Promise<unknown> | undefined) => {
        let id = 0;
        try {
          id = this.#init(parent);
          if (id <= maxListedPromises && id !== 0) this.pending?.set(promise, true);
        } catch (error) {
          failedCalls.count++;
          failedCalls.lastError = error;
        }
        // V8 doesn't inline `super()` inside `try`. This needs less of the stack than `#init` has just had.
        if (id !== 0) new PromiseStamp(promise, id);
      },
      before: (promise: Promise<unknown>) => this.#before(promise),
      after: (promise: Promise<unknown>) => this.#after(promise),
      settled: (promise: Promise<unknown>) => {
        try {
          this.#settled(promise);
        } catch {
          // When a module throws, V8 rejects its promise while the exception is still pending. The next call into C++, such as
          // reading the clock, then rethrows it. Catching it clears it.
          try {
            this.#settled(promise);
          } catch (error) {
            failedCalls.count++;
            failedCalls.lastError = error;
          }
        }
      },
    };
  }

  /**
   * Called before an instrumented `await` of `value`. Reads no property of it, because a getter for `then` must run only once.
   * @returns the promise's id; 0 for a primitive; -1 for an object that may be a thenable: its wrapper is the next promise
   */
  expectAwait(value: unknown): number {
    if (typeof value === 'object' ? value === null : typeof value !== 'function') {
      this.expected = expected.hiddenWrapper;
      return 0;
    }
    if (!types.isPromise(value) || hasOwnThen(value)) {
      this.expected = expected.wrapper;
      return -1;
    }
    return this.expectPromiseAwait(value);
  }

  /** As {@link expectAwait}, for a native promise. */
  expectPromiseAwait(promise: object): number {
    const id = PromiseStamp.of(promise);
    this.expected = expected.continuationOfPromise;
    this.awaitedId = id;
    if (id === 0) this.awaited = promise;
    return id;
  }

  /** To be called when the hooks are removed: they won't report the end of the running reaction. */
  forget(): void {
    const recorder = this.#recorder;
    recorder.begin();
    recorder.reaction = this.awaited = undefined;
    recorder.isContinuation = this.skipsNextSettle = false;
    recorder.openReaction = recorder.creationSite = 0;
    this.expected = expected.anything;
  }

  /** @returns the id of a promise; 0 if it has none, or `value` is not a promise */
  idOf(value: unknown): number {
    return types.isPromise(value) ? PromiseStamp.of(value) : 0;
  }

  /** @returns the id of the new promise; 0 if it gets none */
  #init(parent: Promise<unknown> | undefined): number {
    if (this.expected !== expected.anything && this.#isInternal(parent)) return 0;
    const recorder = this.#recorder;
    if (recorder.isSuppressed) return 0;
    const isDerived = parent !== undefined && this.expected !== expected.continuation;
    return isDerived || recorder.creationSite !== 0 ? this.#recordCreation(isDerived ? parent : undefined) : recorder.promise();
  }

  /** Records a new promise with its parent and creation site. @returns its id */
  #recordCreation(parent: Promise<unknown> | undefined): number {
    const hasSite = this.#recorder.creationSite !== 0;
    const writer = this.#recorder.beginCreation();
    writer.promise(parent === undefined ? 0 : PromiseStamp.of(parent));
    if (!hasSite) this.onDerived?.();
    return writer.promises;
  }

  #isInternal(parent: Promise<unknown> | undefined): boolean {
    const previous = this.expected;
    this.expected = expected.anything;
    if (previous === expected.continuation) return true;
    if (previous === expected.continuationOfPromise) {
      const isContinuation = parent !== undefined && this.#isAwaited(parent);
      // An awaited instance of a subclass of Promise gets a wrapper too.
      if (!isContinuation) this.expected = expected.continuation;
      return isContinuation;
    }
    this.expected = expected.continuation;
    if (previous === expected.wrapper) return false;
    this.skipsNextSettle = true;
    return true;
  }

  #isAwaited(promise: Promise<unknown>): boolean {
    if (this.awaitedId !== 0) return PromiseStamp.of(promise) === this.awaitedId;
    const awaited = this.awaited;
    this.awaited = undefined;
    return promise === awaited;
  }

  #settled(promise: Promise<unknown>): void {
    const recorder = this.#recorder;
    // Checked first: looking up the id of a promise that has none is slow, and slows down later lookups.
    if (this.skipsNextSettle) {
      this.skipsNextSettle = false;
      return;
    }
    if (recorder.isContinuation && promise === recorder.reaction) return;
    const id = PromiseStamp.of(promise);
    if (id === 0) return;
    if (id <= maxListedPromises) this.pending?.delete(promise);
    const clock = recorder.clock;
    const ran = clock.ran;
    const lastActive = clock.time;
    clock.now(ranSinceReading.settling);
    // After the end of a coroutine, control returns to its caller.
    clock.ran = ran === ranSinceReading.settling ? ranSinceReading.returning : ranSinceReading.program;
    if (ran === ranSinceReading.microtasks) {
      // Node.js settles the promise outside of any callback.
      this.#stallDetector.startTurn(lastActive, clock.time);
      recorder.resumeBuffering();
      recorder.requestFlush();
    }
    recorder.settle(id);
    // A reaction settles its promise after its callback has returned.
    if (recorder.openReaction === id) clock.ran = ranSinceReading.settling;
  }

  #before(promise: Promise<unknown>): void {
    const recorder = this.#recorder;
    const clock = recorder.clock;
    recorder.beforeCode?.(false);
    clock.now(ranSinceReading.microtasks);
    recorder.startReaction(promise);
    clock.ran = ranSinceReading.program;
  }

  #after(promise: Promise<unknown>): void {
    const recorder = this.#recorder;
    const clock = recorder.clock;
    if (recorder.isContinuation) recorder.isContinuation = false;
    else if (recorder.isReactionPending || recorder.openReaction !== 0) this.#endReaction(PromiseStamp.of(promise));
    // Released, because the program may wait for the promise to be garbage collected.
    recorder.reaction = undefined;
    // Only V8 runs until the next reaction starts.
    clock.ran = ranSinceReading.microtasks;
  }

  #endReaction(id: number): void {
    const recorder = this.#recorder;
    const clock = recorder.clock;
    const time = clock.now(ranSinceReading.settling);
    const writer = recorder.begin();
    if (id === 0 || recorder.openReaction !== id) return;
    writer.reactionEnd(time, id);
    recorder.openReaction = 0;
  }
}
