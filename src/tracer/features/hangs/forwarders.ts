// Recognizes a method of a subclass of `EventEmitter` that only passes a listener on. Any other may replay the events that it has missed.

import { apply, getPrototypeOf, isProxy } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';

const listens = /(?:^|\.)(on|once|addListener|prependListener|prependOnceListener)$/;
const forwards = /^(\w+)\((\w+),\s*(\w+)\)\s*\{\s*(?:return super\.\1\(\2,\s*\3\)|super\.\1\(\2,\s*\3\)[;\s]+return this)[;\s]*\}$/;
// Captured at startup, because the program may replace them.
const { exec } = RegExp.prototype;
const { toString: textOf } = Function.prototype;

/** `name`: that of a stack frame, such as `Socket.on`. Runs no code of the program. */
export function onlyForwards(emitter: object, name: string): boolean {
  const method = apply(exec, listens, [name])?.[1];
  if (method === undefined) return false;
  let overrides = 0;
  for (let owner: object | null = emitter; owner !== null; owner = getPrototypeOf(owner)) {
    if (isProxy(owner)) return false;
    // The prototype of `EventEmitter` ends the overrides.
    if (dataProperty(owner, 'getMaxListeners') !== undefined && dataProperty(owner, '_eventsCount') === 0) break;
    const own = dataProperty(owner, method);
    if (own === undefined) continue;
    if (typeof own !== 'function' || apply(exec, forwards, [apply(textOf, own, [])]) === null) return false;
    overrides++;
  }
  return overrides > 0;
}
