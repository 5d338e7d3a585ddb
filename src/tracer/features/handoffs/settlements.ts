// Follows the promises that a library does not await at its call, such as the promise of an async listener.
//
// A reaction would hide an unhandled rejection, and would cut the async frames off a stack. So a promise hook looks out for them.

import { promiseHooks } from 'node:v8';
import { guarded } from '../../base/guard.ts';
import { apply, getPrototypeOf, SafeWeakMap } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { stateOf } from '../../base/promiseState.ts';
import { definerOf, isObject } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import type { CallObserver } from './items.ts';

const part = 'queues and brokers';
// Captured at startup, because the program may replace them.
const { onInit, onSettled } = promiseHooks;
const { then } = Promise.prototype;
const { isPromise } = util.types;

export interface Work {
  readonly promise: object;
  /** If `promise` is not that of an async function, and has just been rejected with `error`, returns the last promise of its chain. */
  findEndOfChain(error: unknown): object | undefined;
}

export const settlementsOf: (tracer: Tracer) => Settlements = shared(({ recorder }) => new Settlements(recorder));

export class Settlements {
  readonly #recorder: Recorder;
  /** Several handlers can return the same promise. */
  readonly #followed = new SafeWeakMap<object, CallObserver[]>();
  #removeHook: (() => void) | undefined;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  /** Passes `value` to the observer, or its result if it is a promise. */
  follow(value: unknown, observer: CallObserver): void {
    if (observer.fulfilled === undefined && observer.rejected === undefined) return;
    if (!isObject(value) || definerOf(value, 'then') === undefined) observer.fulfilled?.(value as never);
    else if (!isPromise(value) || isOfSubclass(value)) observer.lost?.();
    else if (!report(value, [observer])) this.#add(value, observer);
  }

  /** The function returns the first promise that was created since this call. An async function creates its own before it runs. */
  captureNext(): () => object | undefined {
    let first: object | undefined;
    const stop = onInit((promise) => {
      first ??= this.#recorder.isSuppressed ? undefined : promise;
    });
    return () => {
      stop();
      return first;
    };
  }

  /**
   * As {@link captureNext}, for code that may be no async function. A pending promise counts only if that code has awaited or chained
   * something. Otherwise it is a signal for later, such as the next item of a queue.
   */
  captureWork(): () => Work | undefined {
    let first: object | undefined;
    let chained: object | undefined;
    let last: object | undefined;
    let hasReaction = false;
    const stop = onInit((promise, parent) => {
      if (this.#recorder.isSuppressed) return;
      first ??= promise;
      if (parent === undefined) return;
      // An async function has awaited something else before its caller can chain its promise.
      if (parent === first && !hasReaction) chained = promise;
      hasReaction = true;
      if (parent === first || parent === last) last = promise;
    });
    const findEndOfChain = (error: unknown): object | undefined => {
      // An `await` of a plain value also has the promise of its function as a parent, but it has settled before that one.
      if (chained === undefined || !isPending(chained)) return undefined;
      return stateOf(first!).result === error ? last : undefined;
    };
    return () => {
      stop();
      if (first === undefined) return undefined;
      // An async function can also throw before its first `await`.
      if (!isPending(first)) chained = undefined;
      const isSignal = !hasReaction && isPending(first);
      return isSignal ? undefined : { promise: first, findEndOfChain };
    };
  }

  /** V8 throws if a hook runs while Node.js cleans up the thread. */
  end(): void {
    this.#removeHook?.();
    this.#removeHook = () => {};
  }

  #add(promise: object, observer: CallObserver): void {
    this.#followed.set(promise, [...(this.#followed.get(promise) ?? []), observer]);
    this.#removeHook ??= onSettled((settled) => {
      if (this.#followed.has(settled)) guarded(part, () => this.#checkSoon(settled));
    }) as () => void;
  }

  /** The hook runs before the promise has its state, and also when it only starts to follow another promise. */
  #checkSoon(promise: object): void {
    const check = (): void => {
      const observers = this.#followed.get(promise);
      if (observers !== undefined && report(promise, observers)) this.#followed.delete(promise);
    };
    this.#recorder.withoutRecording(() => apply(then, Promise.resolve(), [() => guarded(part, check)]));
  }
}

function isPending(promise: object): boolean {
  return !isOfSubclass(promise) && stateOf(promise).kind === 'pending';
}

/** For a promise of any realm, since Jest runs each test file in its own. */
function isOfSubclass(promise: object): boolean {
  const base = getPrototypeOf(getPrototypeOf(promise));
  return base === null || getPrototypeOf(base) !== null;
}

/** @returns whether the promise has settled */
function report(promise: object, observers: readonly CallObserver[]): boolean {
  const { kind, result } = stateOf(promise);
  for (const observer of observers) {
    if (kind === 'fulfilled') observer.fulfilled?.(result as never);
    if (kind === 'rejected') observer.rejected?.(result);
  }
  return kind !== 'pending';
}
