// Finds the errors of the promises that request handlers return. Only the framework awaits such a promise, so no probe sees its error.
//
// A reaction would cost each request, and would hide an unhandled rejection. So the promises are only looked at when a request fails.

import { getPrototypeOf, SafeWeakMap, SafeWeakRef } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { type PromiseState, stateOf } from '../../base/promiseState.ts';
import type { ServedExchange } from '../../resources/httpMessages.ts';
import { type Feature, shared, type Tracer } from '../../sources/feature.ts';
import { currentActivity } from '../../tasks/currentActivity.ts';
import { Connection } from '../requests/connection.ts';
import { arrivalOf } from './arrivals.ts';
import { errorRecorderOf } from './errorRecorder.ts';

interface Returned {
  readonly site: number;
  readonly timeNs: number;
  readonly contextId: number;
  /** Null once it is weakly referenced. */
  promise: object | null;
  reference: WeakRef<object> | null;
}

/** A later promise takes the slot of an earlier one. */
const slots = 512;
/** A rejected promise is garbage before its response is sent. But the tracer must not be what retains the promise of a request that hangs. */
const retainedNs = 1e9;
/** So many pending promises after a settled one belong to later requests. In an outage, each failure would otherwise inspect them all. */
const maxPendingInRow = 16;
const promisePrototype: object = Promise.prototype;
const { isPromise } = util.types;

export const returnedPromisesOf: (tracer: Tracer) => ReturnedPromises = shared((tracer) => new ReturnedPromises(tracer));

export const returnedRejections: Feature = {
  name: 'errors',
  level: 'watch',
  start(tracer) {
    const errors = errorRecorderOf(tracer);
    const returned = returnedPromisesOf(tracer);
    const arrive = ({ response }: ServedExchange): void => {
      errors.isServer = true;
      returned.noteArrival(response);
    };
    const end = ({ response }: ServedExchange): void => {
      if (response.statusCode >= 500) returned.recordRejections(response);
    };
    return {
      requestReceived: (_handle, exchange) => arrive(exchange),
      streamRequestReceived: arrive,
      responseSent: end,
      streamClosed: end,
      afterActivity: () => returned.release(retainedNs),
      beforeEnd: () => returned.release(0),
    };
  },
};

export class ReturnedPromises {
  readonly #tracer: Tracer;
  readonly #returned: (Returned | undefined)[] = [];
  /** By response: how many promises had been returned when its request arrived. */
  readonly #earlier = new SafeWeakMap<object, number>();
  #count = 0;
  #retainsAny = false;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  noteArrival(response: object): void {
    if (this.#count > 0) this.#earlier.set(response, this.#count);
  }

  add(site: number, value: unknown): void {
    // Inspecting an instance of a subclass could run its code.
    if (!isPromise(value) || getPrototypeOf(value) !== promisePrototype) return;
    const { recorder } = this.#tracer;
    const { contextId } = currentActivity;
    this.#returned[this.#count++ % slots] = { site, timeNs: recorder.now(), contextId, promise: value, reference: null };
    this.#retainsAny = true;
  }

  /** Lets the promises of at least this age be collected, or all if no request is open. @returns whether it still retains any */
  release(ageNs: number): boolean {
    if (!this.#retainsAny) return false;
    const { clock } = this.#tracer.recorder;
    const nowNs = clock.keepingReading(() => clock.read());
    this.#retainsAny = false;
    if (Connection.listedCount === 0) this.#returned.length = this.#count = 0;
    for (const returned of this.#returned) {
      if (!returned?.promise) continue;
      if (nowNs - returned.timeNs < ageNs) this.#retainsAny = true;
      else {
        returned.reference = new SafeWeakRef(returned.promise);
        returned.promise = null;
      }
    }
    return this.#retainsAny;
  }

  /** Starts with the first promise that the request of a response can have returned. */
  recordRejections(response: object): void {
    const first = Math.max(this.#earlier.get(response) ?? 0, this.#count - slots);
    let pendingLeft = Number.POSITIVE_INFINITY;
    for (let at = first; at < this.#count && pendingLeft > 0; at++) {
      const kind = this.#recordRejection(at % slots);
      pendingLeft = kind === 'pending' ? pendingLeft - 1 : maxPendingInRow;
    }
  }

  #recordRejection(slot: number): PromiseState['kind'] {
    const errors = errorRecorderOf(this.#tracer);
    const returned = this.#returned[slot];
    const promise = returned?.promise ?? returned?.reference?.deref();
    if (returned === undefined || promise === undefined) return 'fulfilled';
    const state = stateOf(promise);
    if (state.kind !== 'pending') this.#returned[slot] = undefined;
    if (state.kind !== 'rejected' || state.result === undefined || !errors.takeBudget(returned.site)) return state.kind;
    const arrival = arrivalOf(this.#tracer.recorder, undefined, returned.contextId);
    errors.record(returned.site, 'returned', state.result, { isAwaited: false, ...arrival, returnedNs: returned.timeNs });
    return state.kind;
  }
}
