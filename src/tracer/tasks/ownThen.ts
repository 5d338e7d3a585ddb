// Recognizes the promises that pass on another result than their own, as those of many API clients do.
//
//     class Lazy extends Promise { then(a, b) { return this.work.then(a, b); } }
//
// `await` and `return` call this `then`, so the promise's own state says nothing about the wait.

import { getOwnPropertyDescriptor, getPrototypeOf, isProxy } from '../base/intrinsics.ts';
import { dataProperty, definerOf } from '../base/properties.ts';

const promisePrototype = Promise.prototype;

/** For a native promise of any realm. Runs no code of the program. */
export function hasOwnThen(promise: object): boolean {
  if (getPrototypeOf(promise) === promisePrototype) return false;
  const base = definerOf(promise, 'then');
  if (base === undefined || nearestDefiner(promise, 'then') === base) return false;
  // `await` ignores the `then` of a promise whose constructor is `Promise` itself.
  const made = dataProperty(nearestDefiner(promise, 'constructor'), 'constructor');
  return made !== undefined && made !== dataProperty(base, 'constructor');
}

function nearestDefiner(object: object, name: string): object | undefined {
  for (let at: object | null = object; at !== null && !isProxy(at); at = getPrototypeOf(at))
    if (getOwnPropertyDescriptor(at, name) !== undefined) return at;
  return undefined;
}
