// Observes the creation of a class's instances by replacing the class with one that looks identical to the program.

import { guarded, mimicOriginal, type RegisterPatch } from '../../base/patchMethod.ts';

type OnCreate<Instance> = (instance: Instance, args: readonly unknown[]) => void;

type Class = abstract new (...args: never[]) => object;
/** Runs for `new`: creates an instance of the original class for `newTarget`. */
type Construct<Original> = (args: unknown[], newTarget: Original) => object;

/**
 * Real classes instead of proxies, because V8 names the receiver in a stack trace after its `constructor`, by the name in the
 * source code. With a proxy, each `Worker` would appear as an `EventEmitter`.
 */
const classes = {
  Worker: (construct: Construct<Class>): Class => {
    // A declaration, because the bundler removes the unused name of a class expression.
    class Worker {
      constructor(...args: unknown[]) {
        // biome-ignore lint/correctness/noConstructorReturn: returns an instance of the original class
        return construct(args, new.target);
      }
    }
    return Worker;
  },
  BroadcastChannel: (construct: Construct<Class>): Class => {
    class BroadcastChannel {
      constructor(...args: unknown[]) {
        // biome-ignore lint/correctness/noConstructorReturn: returns an instance of the original class
        return construct(args, new.target);
      }
    }
    return BroadcastChannel;
  },
};

/**
 * Calls `onCreate` with every instance created from now on, including those of subclasses. Replaces `owners[…][name]` and the
 * `constructor` of the prototype.
 */
export function patchClass<Instance extends object>(
  owners: readonly object[],
  name: string,
  registerPatch: RegisterPatch,
  onCreate: OnCreate<Instance>,
): void {
  let replacement: Class | undefined;
  for (const owner of owners) {
    // Some globals are getters until they are read for the first time.
    const original: unknown = Reflect.get(owner, name);
    const property = Object.getOwnPropertyDescriptor(owner, name);
    if (property === undefined || typeof original !== 'function') continue;
    replacement ??= observedClass(name, original as Class, onCreate as OnCreate<object>, registerPatch);
    redefine(owner, name, property, replacement);
  }
}

function observedClass(name: string, original: Class, onCreate: OnCreate<object>, registerPatch: RegisterPatch): Class {
  const construct = (args: unknown[], newTarget: Class): object => {
    const instance = Reflect.construct(original, args as never[], newTarget);
    guarded(() => onCreate(instance, args));
    return instance;
  };
  if (hasReplacementClass(name)) return createReplacementClass(name, original, registerPatch, construct);
  const replacement: Class = new Proxy(original, {
    construct: (target, args: never[], newTarget) => construct(args, newTarget === replacement ? target : (newTarget as Class)),
  });
  mimicOriginal(original, replacement, registerPatch);
  return replacement;
}

function redefine(owner: object, name: string, property: PropertyDescriptor, value: unknown): void {
  const { configurable = false, enumerable = false, writable = true } = property;
  Reflect.defineProperty(owner, name, { configurable, enumerable, writable, value });
}

// Replaces classes of Node.js by classes that the program can't distinguish from the originals.

function hasReplacementClass(name: string): name is keyof typeof classes {
  return Object.hasOwn(classes, name);
}

/** Creates a class with all properties of `original` that runs `construct` for `new`. */
export function createReplacementClass<Original extends Class>(
  name: keyof typeof classes,
  original: Original,
  registerPatch: RegisterPatch,
  construct: Construct<Original>,
): Original {
  const replacement = classes[name](construct as Construct<Class>) as Original;
  copyProperties(original, replacement);
  copyProperties(original.prototype as object, replacement.prototype as object);
  registerPatch(replacement, original);
  return replacement;
}

function copyProperties(from: object, to: object): void {
  Object.setPrototypeOf(to, Object.getPrototypeOf(from) as object | null);
  for (const key of Reflect.ownKeys(from)) {
    const property = key === 'prototype' || key === 'constructor' ? undefined : Object.getOwnPropertyDescriptor(from, key);
    if (property !== undefined) Object.defineProperty(to, key, property);
  }
}
