// Patches functions in a way that the program can't detect: replaces them by proxies or wrappers, and keeps their property descriptors.

import { failedCalls, OriginalRangeError } from './stackOverflow.ts';

export type Method = (...args: never[]) => unknown;

/** Runs around each call of a patched function. Must call `proceed` once, return its result, and not throw any other error. */
export type Interceptor = (self: unknown, args: readonly unknown[], proceed: () => unknown) => unknown;

/** Registers a replacement, so that it prints as its original. */
export type RegisterPatch = (replacement: object, original: object) => void;

/** Patches `owner[name]`, if it is an own property with a function. @returns the new value of the property */
export function patchMethod(owner: object, name: PropertyKey, registerPatch: RegisterPatch, intercept: Interceptor): unknown {
  return replaceFunction(owner, name, registerPatch, (original) => ({
    apply: (_target, self: unknown, args: unknown[]) => intercept(self, args, () => Reflect.apply(original, self, args)),
  }));
}

/** As {@link patchMethod}, with a proxy handler instead of an interceptor. */
export function replaceFunction(
  owner: object,
  name: PropertyKey,
  registerPatch: RegisterPatch,
  createHandler: (original: Method) => ProxyHandler<Method>,
): unknown {
  return replace(owner, name, registerPatch, (original) => new Proxy(original, createHandler(original)));
}

/**
 * As {@link replaceFunction}, with a plain function that gets the properties of the original. For methods that are called for each
 * request: V8 can inline it, whereas a proxy adds 0.5 µs to a call.
 */
export function wrapMethod(owner: object, name: PropertyKey, registerPatch: RegisterPatch, wrap: (original: Method) => Method): unknown {
  return replace(owner, name, registerPatch, (original) => withPropertiesOf(original, wrap(original)));
}

export function withPropertiesOf(original: object, wrapper: Method): Method {
  return Object.defineProperties(wrapper, Object.getOwnPropertyDescriptors(original));
}

function replace(owner: object, name: PropertyKey, registerPatch: RegisterPatch, create: (original: Method) => Method): unknown {
  const property = Object.getOwnPropertyDescriptor(owner, name);
  const original: unknown = property?.value;
  if (property === undefined || typeof original !== 'function') return original;
  const replacement = create(original as Method);
  mimicOriginal(original, replacement, registerPatch);
  const isReplaced = Reflect.defineProperty(owner, name, { ...property, value: replacement });
  return isReplaced ? replacement : original;
}

/** Makes the replacement print as the original, and the `constructor` property of the original's prototype refer to the replacement. */
export function mimicOriginal(original: object, replacement: object, registerPatch: RegisterPatch): void {
  registerPatch(replacement, original);
  const prototype: unknown = Reflect.getOwnPropertyDescriptor(original, 'prototype')?.value;
  if (typeof prototype !== 'object' || prototype === null) return;
  const property = Reflect.getOwnPropertyDescriptor(prototype, 'constructor');
  if (property?.value === original) Reflect.defineProperty(prototype, 'constructor', { ...property, value: replacement });
}

/**
 * Runs code of the tracer and ignores its errors: they may cost a record, but must never reach the program.
 * Code that runs for each request has its own `try`, which saves a closure.
 */
export function guarded(action: () => void): void {
  try {
    action();
  } catch (error) {
    // Not printed, because the program would see any output.
    if (error instanceof OriginalRangeError) failedCalls.count++;
  }
}

/** Reads the own property whose symbol has this description. Node.js uses such symbols for internal state. */
export function getSymbolProperty(owner: object, description: string): unknown {
  const symbols = Object.getOwnPropertySymbols(owner);
  for (let index = 0; index < symbols.length; index++) {
    if (symbols[index]!.description === description) return Reflect.get(owner, symbols[index]!);
  }
  return undefined;
}

/** The getter of an own property, to be called with `Reflect.apply`. */
export function getterOf<Value>(owner: object, name: string): (this: unknown) => Value {
  return Object.getOwnPropertyDescriptor(owner, name)!.get!;
}
