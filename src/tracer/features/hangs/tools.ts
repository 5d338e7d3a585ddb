// What the watchers of emitters and streams share: patches of methods that several classes may have, and budgets.

import { Budget } from '../../base/budget.ts';
import type { Obstacles } from './obstacles.ts';
import { util } from '../../base/nodeUtil.ts';
import { type Method, type RegisterPatch, wrapMethod } from '../../base/patchMethod.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { UserStacks } from '../../resources/userStacks.ts';

/** The wrapper is a method of an object, so that it has no `prototype` of its own. */
type Wrap = (original: Method) => { method(this: never, ...args: unknown[]): unknown };
export type Patch = (owner: object | undefined, name: string, wrap: Wrap) => void;

export interface EmitterTools {
  readonly recorder: Recorder;
  readonly stacks: UserStacks;
  readonly obstacles: Obstacles;
  readonly patch: Patch;
  /** Empty for a name that must not be recorded. */
  nameEvent(event: string): string;
}

// Captured at startup, because the program may replace them.
const { apply, defineProperty, getOwnPropertyDescriptor, getPrototypeOf } = Reflect;
const { get, set } = WeakMap.prototype;
const { isProxy } = util.types;

/** A function is wrapped only once, so that aliases such as `on` and `addListener` stay equal. */
export function createPatcher(registerPatch: RegisterPatch): Patch {
  const wrappers = new WeakMap<Method, Method>();
  return (owner, name, wrap) => {
    if (owner === undefined) return;
    const current: unknown = getOwnPropertyDescriptor(owner, name)?.value;
    if (typeof current !== 'function' || isProxy(current) || apply(get, wrappers, [current]) === current) return;
    wrapMethod(owner, name, registerPatch, (original) => {
      const wrapper: Method = apply(get, wrappers, [original]) ?? wrap(original).method;
      apply(set, wrappers, [original, wrapper]);
      apply(set, wrappers, [wrapper, wrapper]);
      return wrapper;
    });
  };
}

/** Patches of methods that are called so often that level `watch` does without them. One that the program has replaced stays as it is. */
export class RemovablePatches {
  readonly #patch: Patch;
  readonly #places: { readonly owner: object; readonly name: string; readonly original: unknown; readonly wrapper: unknown }[] = [];

  #isInPlace = true;

  constructor(patch: Patch) {
    this.#patch = patch;
  }

  readonly patch: Patch = (owner, name, wrap) => {
    if (owner === undefined) return;
    const original: unknown = getOwnPropertyDescriptor(owner, name)?.value;
    this.#patch(owner, name, wrap);
    const wrapper: unknown = getOwnPropertyDescriptor(owner, name)?.value;
    if (wrapper === original) return;
    this.#places[this.#places.length] = { owner, name, original, wrapper };
    if (!this.#isInPlace) defineProperty(owner, name, { value: original });
  };

  /** V8 compiles the callers of the methods again after each change. */
  setInPlace(isInPlace: boolean): void {
    this.#isInPlace = isInPlace;
    for (let at = 0; at < this.#places.length; at++) {
      const { owner, name, original, wrapper } = this.#places[at]!;
      if (getOwnPropertyDescriptor(owner, name)?.value === (isInPlace ? original : wrapper))
        defineProperty(owner, name, { value: isInPlace ? wrapper : original });
    }
  }
}

/** The last object in a chain of prototypes that has this property: the base class of a library, not the user's subclass. */
export function ownerOf(prototype: object, name: string): object | undefined {
  let owner: object | undefined;
  for (let at: object | null = prototype; at !== null && !isProxy(at); at = getPrototypeOf(at))
    if (getOwnPropertyDescriptor(at, name) !== undefined) owner = at;
  return owner;
}

/** The result allows a burst, and then one use per interval. */
export function createBudget({ clock }: Recorder, burst: number, intervalNs: number): () => boolean {
  const budget = new Budget(burst, intervalNs);
  return () => budget.take(clock.time);
}
