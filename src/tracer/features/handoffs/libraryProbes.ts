// The probes in the code of libraries: see transform/libraryProbes.ts. They pass each call to the point that describes it.

import { fail, isStackOverflow } from '../../base/guard.ts';
import { apply } from '../../base/intrinsics.ts';
import { isObject } from '../../base/properties.ts';
import { thrownInWrappers } from '../../loading/fatalExcerpt.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import { findInjector } from '../../sources/injector.ts';
import { callWithInjector } from './injectedJobs.ts';
import type { CallObserver } from './items.ts';
import { type Settlements, settlementsOf } from './settlements.ts';

/** Gets the values and the arguments of a place. */
type Start = (values: () => readonly unknown[], args: readonly unknown[]) => CallObserver | undefined;

export const part = 'queues and brokers';
const noArguments: readonly unknown[] = [];

export const libraryProbesOf: (tracer: Tracer) => LibraryProbes = shared(
  (tracer) => new LibraryProbes(settlementsOf(tracer), tracer.contract),
);

/** No method throws. */
export class LibraryProbes {
  /** By the id of a place. */
  readonly #starts: Start[] = [];
  readonly #settlements: Settlements;
  readonly #contract: Tracer['contract'];

  constructor(settlements: Settlements, contract: Tracer['contract']) {
    this.#contract = contract;
    this.#settlements = settlements;
  }

  define(id: number, start: Start): void {
    this.#starts[id] = start;
  }

  at(id: number, values: () => readonly unknown[]): void {
    try {
      this.#starts[id]!(values, noArguments);
    } catch (error) {
      fail(part, error);
    }
  }

  open(id: number, values: () => readonly unknown[], isAwaited: boolean): Call {
    return new Call(this.#starts[id]!, values, isAwaited);
  }

  /** The function that it returns throws what the handler throws. */
  repeatable(
    call: Call,
    receiver: unknown,
    promiseClass: PromiseConstructor,
    callee: (...args: unknown[]) => unknown,
  ): (...args: unknown[]) => unknown {
    return (...args) => {
      const observe = (): CallObserver | undefined => {
        for (const each of args) call.arg(each);
        return call.start().observer;
      };
      const handlerCall = { promiseClass, observe, take: () => void call.take(), invoke: () => apply(callee, receiver, args) };
      return callWithInjector(findInjector(this.#contract), handlerCall);
    };
  }

  returned<T>(call: Call, value: T): T {
    const { observer } = call;
    if (observer === undefined) return value;
    call.hasReturned = true;
    if (!call.isAwaited) call.observer = undefined;
    try {
      const result = observer.returned?.(value);
      if (!call.isAwaited && result !== null) this.#settlements.follow(result ?? value, observer);
    } catch (error) {
      fail(part, error);
    }
    return value;
  }

  fulfilled<T>(call: Call, value: T): T {
    try {
      call.take()?.fulfilled?.(value as never);
    } catch (error) {
      fail(part, error);
    }
    return value;
  }

  /** The block of the call has thrown, perhaps before or after the call. */
  threw<T>(call: Call | undefined, thrown: T): T {
    try {
      if (isObject(thrown) && !isStackOverflow(thrown)) thrownInWrappers.add(thrown);
      const observer = call?.take();
      if (call?.hasReturned === false) observer?.returned?.(undefined);
      observer?.rejected?.(thrown);
    } catch (error) {
      fail(part, error);
    }
    return thrown;
  }

  left(call: Call | undefined): void {
    try {
      call?.take()?.lost?.();
    } catch (error) {
      fail(part, error);
    }
  }
}

class Call {
  readonly isAwaited: boolean;
  /** Set from the start of the call until its end. */
  observer: CallObserver | undefined;
  hasReturned = false;
  readonly #start: Start;
  readonly #values: () => readonly unknown[];
  readonly #args: unknown[] = [];

  constructor(start: Start, values: () => readonly unknown[], isAwaited: boolean) {
    this.#start = start;
    this.#values = values;
    this.isAwaited = isAwaited;
  }

  arg<T>(value: T): T {
    this.#args[this.#args.length] = value;
    return value;
  }

  last<T>(value: T): T {
    this.arg(value);
    this.start();
    return value;
  }

  start(): this {
    try {
      this.observer = this.#start(this.#values, this.#args);
    } catch (error) {
      fail(part, error);
    }
    // The library may keep this object for as long as a generator waits.
    this.#args.length = 0;
    return this;
  }

  take(): CallObserver | undefined {
    const { observer } = this;
    this.observer = undefined;
    return observer;
  }
}
