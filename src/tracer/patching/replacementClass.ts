// Replaces classes of Node.js by classes that the program can't distinguish from the originals.

import type { RegisterPatch } from './patchMethod.ts';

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

export function hasReplacementClass(name: string): name is keyof typeof classes {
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
