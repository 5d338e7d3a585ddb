// The functions and classes of JavaScript that the tracer uses, captured at startup, because the program may replace them.

import { util } from './nodeUtil.ts';

export const apply: typeof Reflect.apply = Reflect.apply;
export const defineProperty: typeof Reflect.defineProperty = Reflect.defineProperty;
export const getOwnPropertyDescriptor: typeof Object.getOwnPropertyDescriptor = Object.getOwnPropertyDescriptor;
export const getOwnPropertySymbols: typeof Object.getOwnPropertySymbols = Object.getOwnPropertySymbols;
export const getPrototypeOf: typeof Object.getPrototypeOf = Object.getPrototypeOf;
export const createObject: typeof Object.create = Object.create;
export const hasOwn: typeof Object.hasOwn = Object.hasOwn;
export const isProxy: (value: unknown) => boolean = util.types.isProxy;

// These classes have their own copies of the methods. In the tracer's bundle, `new Map` creates a `SafeMap`, and so on: see
// scripts/building/ownBuiltIns.mjs, which alone imports the public ones.

/** @public */
export class SafeMap<Key, Value> extends Map<Key, Value> {}
/** @public */
export class SafeSet<Value> extends Set<Value> {}
export class SafeWeakMap<Key extends object, Value> extends WeakMap<Key, Value> {}
/** @public */
export class SafeWeakSet<Value extends object> extends WeakSet<Value> {}
export class SafeWeakRef<Target extends object> extends WeakRef<Target> {}
for (const { prototype } of [SafeMap, SafeSet, SafeWeakMap, SafeWeakSet, SafeWeakRef])
  Object.defineProperties(prototype, Object.getOwnPropertyDescriptors(getPrototypeOf(prototype)));
