// Replaces functions of Node.js and of libraries without the program noticing. The tracer and the scheduler both patch through this file.
//
// `observe` and its variants are for code that only looks at a call. `intercept` and `interceptNew` are for code that changes or surrounds it.

import { fail, guarded, type Part } from './guard.ts';
import { apply, createObject, defineProperty, getOwnPropertyDescriptor, getPrototypeOf, hasOwn, SafeWeakMap } from './intrinsics.ts';
import { type Class, createNamedClass } from './namedClasses.ts';
import { dataProperty } from './properties.ts';
import { lowerLimit, raiseLimit } from './stackTraceLimit.ts';

export type Method = (this: unknown, ...args: unknown[]) => unknown;

export interface Observer<Self = object> {
  before?(self: Self, args: readonly unknown[]): unknown;
  /** It is not called if the function throws. */
  after?(self: Self, args: readonly unknown[], result: unknown): unknown;
  /** For a function below which errors are created. The frame of the wrapper then takes no place in their stacks. */
  readonly raisesLimit?: boolean;
  /** For a function that is called so often that level `watch` does without its wrapper. */
  readonly needsFullDetail?: boolean;
}

/** The one wrapper of a function. Aliases such as `on` and `addListener` share it, and so stay equal. */
export interface Wrapped {
  original: Method;
  readonly wrapper: Method;
  readonly observers: { readonly part: Part; readonly before: Observer<never>['before']; readonly after: Observer<never>['after'] }[];
  raisesLimit: boolean;
  isRemovable: boolean;
}

/** By replacement: the function as which it prints. */
export const originals: WeakMap<object, object> = new SafeWeakMap();
/** By original and by wrapper. */
const wrappedFunctions = new SafeWeakMap<object, Wrapped>();
const removable: { readonly owner: object; readonly name: PropertyKey; readonly wrapped: Wrapped }[] = [];
let hasFullDetail = true;

/** Does nothing if `owner` has no such function, or if that has this observer already. */
export function observe<Self = object>(part: Part, owner: object | undefined, name: PropertyKey, observer: Observer<Self>): void {
  const wrapped = owner && wrap(owner, name);
  if (owner === undefined || wrapped === undefined) return;
  const { before, after } = observer;
  addOnce(wrapped.observers, { part, before, after }, (each) => each.before === before && each.after === after);
  wrapped.raisesLimit ||= observer.raisesLimit === true;
  wrapped.isRemovable &&= observer.needsFullDetail === true;
  if (!wrapped.isRemovable) return;
  addOnce(removable, { owner, name, wrapped }, (each) => each.owner === owner && each.name === name);
  if (!hasFullDetail) defineProperty(owner, name, { value: wrapped.original });
}

/** As {@link observe}, for the getter of an own property. */
export function observeGetter(part: Part, owner: object, name: PropertyKey, observer: Observer): void {
  const property = getOwnPropertyDescriptor(owner, name);
  observe(part, property, 'get', observer);
  if (property !== undefined) defineProperty(owner, name, property);
}

/** As {@link observe}, for one object. Others with the same function pay nothing. It is assigned, because a native handle has a setter. */
export function observeInstance(part: Part, owner: object, name: PropertyKey, observer: Observer): void {
  const instance = owner as Record<PropertyKey, unknown>;
  const heir: Record<PropertyKey, unknown> = createObject({ method: instance[name] });
  observe(part, heir, 'method', observer);
  const wasOwn = hasOwn(owner, name);
  if (hasOwn(heir, 'method')) instance[name] = heir.method;
  if (!wasOwn && hasOwn(owner, name)) defineProperty(owner, name, { enumerable: false });
}

/** As {@link observe}, but an inherited method is looked up at each call, because the program may replace it in the base class. */
export function observeSubclass(part: Part, prototype: object, name: string, observer: Observer): void {
  const parent: Record<string, Method> | undefined = hasOwn(prototype, name) ? undefined : getPrototypeOf(prototype);
  const wrapped = wrap(prototype, name);
  if (wrapped !== undefined && parent !== undefined) {
    const { wrapper } = wrapped;
    defineProperty(prototype, name, { enumerable: true });
    // The base class keeps the original, so each needs a `prototype` whose `constructor` refers back to it.
    if (hasOwn(wrapper, 'prototype'))
      wrapper.prototype = Object.defineProperty({}, 'constructor', { value: wrapper, configurable: true, writable: true });
    observe(part, prototype, name, { before: () => (wrapped.original = parent[name]!) });
  }
  observe(part, prototype, name, observer);
}

function addOnce<Item>(list: Item[], item: Item, isSame: (other: Item) => boolean): void {
  for (let at = 0; at < list.length; at++) if (isSame(list[at]!)) return;
  list[list.length] = item;
}

/** Removes or restores the wrappers that only full detail needs. A function that the program has replaced stays as it is. */
export function setFullDetail(isFull: boolean): void {
  hasFullDetail = isFull;
  for (let at = 0; at < removable.length; at++) {
    const { owner, name, wrapped } = removable[at]!;
    if (wrapped.isRemovable && getOwnPropertyDescriptor(owner, name)?.value === (isFull ? wrapped.original : wrapped.wrapper))
      defineProperty(owner, name, { value: isFull ? wrapped.wrapper : wrapped.original });
  }
}

/** An inherited function gets a wrapper for this owner alone. */
export function wrap(owner: object, name: PropertyKey): Wrapped | undefined {
  let wrapped: Wrapped | undefined;
  replace(owner, name, (current) => {
    const isOwn = hasOwn(owner, name);
    wrapped = (isOwn && wrappedFunctions.get(current)) || createWrapped(current);
    wrappedFunctions.set(wrapped.wrapper, wrapped);
    if (isOwn) wrappedFunctions.set(current, wrapped);
    return wrapped.wrapper;
  });
  return wrapped;
}

/**
 * The wrapper is a plain function, because a proxy adds 0.5 µs to a call. It exists in two forms, since only a function with a `prototype`
 * can be called with `new`. A body that both share would put a second frame below the original.
 */
function createWrapped(original: Method): Wrapped {
  const forms = {
    method(this: unknown, ...args: unknown[]): unknown {
      const limit = enterWrapper(wrapped, this, args);
      try {
        return leaveWrapper(wrapped, this, args, apply(wrapped.original, this, args));
      } finally {
        lowerLimit(limit);
      }
    },
    constructible: function (this: unknown, ...args: unknown[]): unknown {
      const limit = enterWrapper(wrapped, this, args);
      try {
        return leaveWrapper(wrapped, this, args, apply(wrapped.original, this, args));
      } finally {
        lowerLimit(limit);
      }
    },
  };
  const isConstructible = getOwnPropertyDescriptor(original, 'prototype')?.configurable === false;
  const wrapper = withPropertiesOf(original, isConstructible ? forms.constructible : forms.method);
  const wrapped: Wrapped = { original, wrapper, observers: [], raisesLimit: false, isRemovable: true };
  return wrapped;
}

/** Whether a frame of the tracer only passes on a call, as the two forms above do. What it records has frames of its own. */
export function isWrapperName(name: string): boolean {
  return name === 'method' || name === 'constructible';
}

/**
 * Calling the observers through `guarded` would cost a server 1.5 %. Only `fail` needs it, because the stack may be almost full.
 * @returns the value for `lowerLimit`
 */
function enterWrapper({ observers, raisesLimit }: Wrapped, self: unknown, args: readonly unknown[]): number {
  for (let at = 0; at < observers.length; at++) {
    const { part, before } = observers[at]!;
    try {
      before?.(self as never, args);
    } catch (error) {
      guarded(part, fail, part, error);
    }
  }
  return raisesLimit ? raiseLimit() : 0;
}

function leaveWrapper({ observers }: Wrapped, self: unknown, args: readonly unknown[], result: unknown): unknown {
  for (let at = 0; at < observers.length; at++) {
    const { part, after } = observers[at]!;
    try {
      after?.(self as never, args, result);
    } catch (error) {
      guarded(part, fail, part, error);
    }
  }
  return result;
}

/** `call` runs in place of the function. Its errors reach the program, so it must guard its own work. @returns the replacement */
export function intercept<Self = object, Args = unknown[]>(
  owner: object,
  name: PropertyKey,
  call: (original: Method, self: Self, args: Args) => unknown,
): unknown {
  return replace(owner, name, (original) => new Proxy(original, { apply: call as never }));
}

/** As {@link intercept}, for a function that is too hot for a proxy. */
export function substitute(owner: object, name: PropertyKey, create: (original: Method) => Method): void {
  replace(owner, name, (original) => withPropertiesOf(original, create(original)));
}

/**
 * Calls `before` at the next call of an own method. The method is back by then, so that V8 finds its name for a stack. As with
 * {@link intercept}, the errors of `before` reach the program.
 */
export function interceptOnce(owner: object, name: string, before: (args: readonly unknown[]) => void): void {
  const instance = owner as Record<string, Method>;
  const original = instance[name]!;
  instance[name] = function (...args: unknown[]): unknown {
    instance[name] = original;
    before(args);
    return apply(original, this, args);
  };
  printAs(instance[name], original);
}

/** As {@link intercept}, for `new`. */
export function interceptNew(
  owner: object,
  name: string,
  construct: (original: Class, args: unknown[], newTarget: Class) => object,
): unknown {
  return replace(owner, name, (current) => {
    const original = current as unknown as Class;
    const replacement: Class =
      createNamedClass(name, original, (args, newTarget) => construct(original, args, newTarget)) ??
      new Proxy(original, {
        construct: (_, args, newTarget) => construct(original, args, newTarget === replacement ? original : (newTarget as Class)),
      });
    return replacement;
  });
}

/** Replaces a function only during `action`, which must run no code of the program. */
export function whileReplaced<Result>(owner: object, name: string, replacement: Method, action: () => Result): Result {
  const functions = owner as Record<string, unknown>;
  const original = functions[name];
  functions[name] = replacement;
  try {
    return action();
  } finally {
    functions[name] = original;
  }
}

/** Calls `onCreate` with each new instance, also of a subclass. `owner` shares the class with the global object, or is that object. */
export function observeNew<Instance>(part: Part, owner: object, name: string, onCreate: (instance: Instance) => void): void {
  const replacement = interceptNew(owner, name, (original, args, newTarget) => {
    const instance: object = Reflect.construct(original, args, newTarget);
    guarded(part, onCreate, instance as Instance);
    return instance;
  });
  if (replacement !== undefined) replace(globalThis, name, () => replacement as object);
}

/** Keeps the attributes of the property. Some globals are getters until they are read for the first time. */
function replace(owner: object, name: PropertyKey, create: (current: Method) => object): unknown {
  const current: unknown = (owner as Record<PropertyKey, unknown>)[name];
  if (typeof current !== 'function') return undefined;
  const property = getOwnPropertyDescriptor(owner, name);
  const value = create(current as Method);
  printAs(value, current);
  const prototype: unknown = getOwnPropertyDescriptor(value, 'prototype')?.value;
  if (property !== undefined && dataProperty(prototype, 'constructor') === current)
    defineProperty(prototype as object, 'constructor', { value });
  // The global object of a `node:vm` context loses the attributes that a definition does not repeat.
  const { configurable = true, writable = property === undefined } = property ?? {};
  if (property?.set !== undefined) apply(property.set, owner, [value]);
  else defineProperty(owner, name, { value, configurable, writable });
  return value;
}

export function printAs(replacement: object, original: object): void {
  originals.set(replacement, originals.get(original) ?? original);
}

function withPropertiesOf(original: object, wrapper: Method): Method {
  // It differs for an async function, and for one of another context.
  Object.setPrototypeOf(wrapper, getPrototypeOf(original));
  return Object.defineProperties(wrapper, Object.getOwnPropertyDescriptors(original));
}
