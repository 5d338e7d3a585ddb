// Tells when a step ends by settling an input of `Promise.all` or `allSettled`. See `Arrival` in model/schedule/choices.ts.
//
//     Promise.all([a, b])      creates the promise of the join, and then one reaction for each input
//     a is fulfilled           its reaction only counts, which reads the join
//     b is fulfilled           its reaction settles the join, and the continuation follows
//
// If a job runs afterwards that does not follow from the reaction, it would be mixed with the continuation. The step then writes the join.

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
  /** Called when the continuation starts. */
  onContinuation: (() => void) | undefined;
  readonly #footprints: Footprints;
  readonly #heap: Heap;
  readonly #stateOf: Internals['stateOf'];
  readonly #byCall = new WeakMap<Call, Join | null>();
  readonly #byReaction = new WeakMap<object, Join>();
  /** Where the running step has arrived, with the promises and callbacks that have been created or settled since. */
  #arrival: { readonly join: Join; readonly followers: Set<unknown>; isLastJob: boolean } | undefined;

  constructor(footprints: Footprints, heap: Heap, stateOf: Internals['stateOf']) {
    this.#footprints = footprints;
    this.#heap = heap;
    this.#stateOf = stateOf;
  }

  /** `call`: the function without probes that is running. */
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

  /** To be called before the settlement counts as a write. Returns what the value leads to, if this is the promise of a join. */
  noteSettled(promise: object): readonly unknown[] | undefined {
    this.noteFollower(promise);
    if (promise !== this.#arrival?.join.promise) return undefined;
    this.#heap.flush();
    this.#footprints.startContinuation();
    this.onContinuation?.();
    return this.#arrival.join.inputs;
  }

  /** To be called before each job of a promise and each callback. Returns whether that is a reaction which only counts. */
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

  /** Returns the number of the join at which the step has arrived with its last job. `isOrdered`: whether it conflicts with all anyway. */
  endStep(isOrdered: boolean): number | undefined {
    const arrival = this.#arrival;
    this.#arrival = undefined;
    if (arrival === undefined) return undefined;
    if (arrival.isLastJob && !isOrdered) return this.#footprints.numberOf(arrival.join.promise);
    this.#footprints.access(arrival.join.promise, undefined, true);
    return undefined;
  }
}

/** Null if the inputs could run code, as an iterator or a thenable does. */
function createJoin(promise: object, { callee, handed }: Call): Join | null {
  const list = handed.at(-1);
  if (!handed.includes(Promise) || !Array.isArray(list) || types.isProxy(list)) return null;
  const inputs = Object.values(Object.getOwnPropertyDescriptors(list)).map((property) => ('value' in property ? property.value : list));
  const isPlain = (input: unknown): boolean =>
    Object(input) !== input || (types.isPromise(input) && Object.getPrototypeOf(input) === prototype && !Object.hasOwn(input, 'then'));
  return inputs.every(isPlain) ? { promise, inputs, countsRejections: callee === allSettled } : null;
}
