// Replaces a class of Node.js by a real class that looks the same.

import { hasOwn } from './intrinsics.ts';

export type Class = new (...args: unknown[]) => object;
type Construct = (args: unknown[], newTarget: Class) => object;

/**
 * Real classes instead of proxies, because V8 names the receiver in a stack trace after its `constructor`, by the name in the
 * source code. With a proxy, each `Worker` would appear as an `EventEmitter`.
 */
const classes = {
  Worker: (construct: Construct): Class => {
    // A declaration, because the bundler removes the unused name of a class expression.
    class Worker {
      constructor(...args: unknown[]) {
        // biome-ignore lint/correctness/noConstructorReturn: returns an instance of the original class
        return construct(args, new.target);
      }
    }
    return Worker;
  },
  BroadcastChannel: (construct: Construct): Class => {
    class BroadcastChannel {
      constructor(...args: unknown[]) {
        // biome-ignore lint/correctness/noConstructorReturn: returns an instance of the original class
        return construct(args, new.target);
      }
    }
    return BroadcastChannel;
  },
};

/** Returns a class with all properties of `original` that runs `construct` for `new`; undefined if a proxy will do. */
export function createNamedClass(name: string, original: Class, construct: Construct): Class | undefined {
  if (!hasOwn(classes, name)) return undefined;
  const replacement = classes[name as keyof typeof classes](construct);
  copyProperties(original, replacement);
  copyProperties(original.prototype, replacement.prototype);
  return replacement;
}

function copyProperties(from: object, to: object): void {
  Object.setPrototypeOf(to, Object.getPrototypeOf(from) as object | null);
  for (const key of Reflect.ownKeys(from)) {
    const property = key === 'prototype' || key === 'constructor' ? undefined : Object.getOwnPropertyDescriptor(from, key);
    if (property !== undefined) Object.defineProperty(to, key, property);
  }
}
