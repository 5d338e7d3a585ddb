// Finds the steps that end by settling an input of `Promise.all` or `Promise.allSettled`. watchAccesses.ts defines the terms of this folder.
//
// A *join* is one such call. A step *arrives* at a join when it settles an input. The *continuation* is the code that runs after the last
// arrival. See also `Arrival` in model/schedule/choices.ts.
//
//     Promise.all([a, b])      creates the promise of the join, and then one reaction for each input
//     a is fulfilled           its reaction only counts the input, which is a read of the join
//     b is fulfilled           its reaction settles the join, and the continuation follows
//
// Two arrivals only read the join, so their order needs no further run. That holds only if the reaction is the last job of its step. An
// unrelated job after it would be mixed with the continuation, so such a step writes the join.

import { types } from 'node:util';
import type { Internals } from '../internals.ts';
import type { Footprints } from './footprints.ts';
import type { Call } from './frames.ts';
import type { Heap } from './heap.ts';

interface Join {
  readonly promise: object;
  readonly inputs: readonly unknown[];
  readonly countsRejections: boolean;
}

const { all, allSettled, prototype } = Promise;

export class Joins {
  /** A listener that is called when the continuation starts. */
  onContinuation: (() => void) | undefined;
  readonly #footprints: Footprints;
  readonly #heap: Heap;
  readonly #stateOf: Internals['stateOf'];
  readonly #byCall = new WeakMap<Call, Join | null>();
  readonly #byReaction = new WeakMap<object, Join>();
  /** The join at which the running step has arrived. `followers` are the promises and callbacks that were created or settled since. */
  #arrival: { readonly join: Join; readonly followers: Set<unknown>; isLastJob: boolean } | undefined;

  constructor(footprints: Footprints, heap: Heap, stateOf: Internals['stateOf']) {
    this.#footprints = footprints;
    this.#heap = heap;
    this.#stateOf = stateOf;
  }

  /** Call this for each new promise. `call` is the opaque call that is running. */
  notePromise(promise: object, parent: object | undefined, call: Call | undefined): void {
    this.noteFollower(promise);
    if (call === undefined || (call.callee !== all && call.callee !== allSettled)) return;
    if (!this.#byCall.has(call)) this.#byCall.set(call, parent === undefined ? createJoin(promise, call) : null);
    const join = this.#byCall.get(call);
    if (join && parent !== undefined && join.inputs.includes(parent)) this.#byReaction.set(promise, join);
  }

  noteFollower(resource: object): void {
    this.#arrival?.followers.add(resource);
  }

  /** Call this before the settlement counts as a write. For the promise of a join, it returns the inputs, which its value references. */
  noteSettled(promise: object): readonly unknown[] | undefined {
    this.noteFollower(promise);
    if (promise !== this.#arrival?.join.promise) return undefined;
    this.#heap.flush();
    this.#footprints.startContinuation();
    this.onContinuation?.();
    return this.#arrival.join.inputs;
  }

  /** Call this before each promise job and each callback. Returns whether the job is a reaction that only counts an input. */
  startJob(resource: object, parent?: object): boolean {
    const arrival = this.#arrival;
    if (arrival !== undefined && !arrival.followers.has(resource) && !arrival.followers.has(parent)) arrival.isLastJob = false;
    const join = this.#byReaction.get(resource);
    if (join === undefined) return false;
    const onlyCounts = arrival === undefined && (join.countsRejections || this.#stateOf(parent!) === 'fulfilled');
    this.#footprints.access(join.promise, undefined, !onlyCounts);
    if (onlyCounts) this.#arrival = { join, followers: new Set(), isLastJob: true };
    return onlyCounts;
  }

  /**
   * Returns the number of the join at which the step arrived with its last job. `isOrdered` says that the step conflicts with every other
   * step anyway, so that the arrival counts as a write.
   */
  endStep(isOrdered: boolean): number | undefined {
    const arrival = this.#arrival;
    this.#arrival = undefined;
    if (arrival === undefined) return undefined;
    if (arrival.isLastJob && !isOrdered) return this.#footprints.numberOf(arrival.join.promise);
    this.#footprints.access(arrival.join.promise, undefined, true);
    return undefined;
  }
}

/** Returns null if reading the inputs could run code, as it does for an iterator or a thenable. */
function createJoin(promise: object, { callee, handed }: Call): Join | null {
  const list = handed.at(-1);
  if (!handed.includes(Promise) || !Array.isArray(list) || types.isProxy(list)) return null;
  const inputs = Object.values(Object.getOwnPropertyDescriptors(list)).map((property) => ('value' in property ? property.value : list));
  const isPlain = (input: unknown): boolean =>
    Object(input) !== input || (types.isPromise(input) && Object.getPrototypeOf(input) === prototype && !Object.hasOwn(input, 'then'));
  return inputs.every(isPlain) ? { promise, inputs, countsRejections: callee === allSettled } : null;
}
