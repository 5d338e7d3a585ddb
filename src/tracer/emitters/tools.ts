// What the watchers of emitters and streams share: patches of methods that several classes may have, and budgets.

import type { Obstacles } from '../obstacles/obstacles.ts';
import { util } from '../patching/nodeUtil.ts';
import { type Method, type RegisterPatch, wrapMethod } from '../patching/patchMethod.ts';
import type { Recorder } from '../recorder.ts';
import type { UserStacks } from '../stacks/userStacks.ts';

/** The wrapper is a method of an object, so that it has no `prototype` of its own. */
type Wrap = (original: Method) => { method(this: never, ...args: unknown[]): unknown };
type Patch = (owner: object | undefined, name: string, wrap: Wrap) => void;

export interface EmitterTools {
  readonly recorder: Recorder;
  readonly stacks: UserStacks;
  readonly obstacles: Obstacles;
  readonly patch: Patch;
}

// Captured at startup, because the program may replace them.
const { apply, getOwnPropertyDescriptor, getPrototypeOf } = Reflect;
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

/** The last object in a chain of prototypes that has this property: the base class of a library, not the user's subclass. */
export function ownerOf(prototype: object, name: string): object | undefined {
  let owner: object | undefined;
  for (let at: object | null = prototype; at !== null && !isProxy(at); at = getPrototypeOf(at))
    if (getOwnPropertyDescriptor(at, name) !== undefined) owner = at;
  return owner;
}

/** The result allows a burst, and then one use per interval. */
export function createBudget({ clock }: Recorder, burst: number, intervalNs: number): () => boolean {
  let refilledAtNs = 0;
  return () => {
    if (refilledAtNs - clock.time > burst * intervalNs) return false;
    refilledAtNs = (refilledAtNs > clock.time ? refilledAtNs : clock.time) + intervalNs;
    return true;
  };
}
