// Observes the internals of a test runner without changing what it does.

import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Module } from '../../base/nodeModules.ts';
import { guarded, patchMethod, type RegisterPatch } from '../../base/patchMethod.ts';

/** Does nothing if the property is already observed. */
export function observeProperty<Owner extends object, Key extends keyof Owner>(
  owner: Owner,
  key: Key,
  onAssigned: (value: Owner[Key], previous: Owner[Key]) => void,
): void {
  if (Object.getOwnPropertyDescriptor(owner, key)?.set !== undefined) return;
  let current = owner[key];
  Object.defineProperty(owner, key, {
    get: () => current,
    set(value: Owner[Key]) {
      const previous = current;
      current = value;
      guarded(() => onAssigned(value, previous));
    },
    enumerable: true,
    configurable: true,
  });
}

/** Calls `beforeCall` with the receiver and the first two arguments. */
export function observeMethod<Self, Argument>(
  owner: object,
  name: string,
  registerPatch: RegisterPatch,
  beforeCall: (self: Self, argument: Argument, second: unknown) => void,
): void {
  patchMethod(owner, name, registerPatch, (self, args, proceed) => {
    guarded(() => beforeCall(self as Self, args[0] as Argument, args[1]));
    return proceed();
  });
}

/** The exports of a CommonJS module; undefined if the program has not loaded it. */
export function exportsOf<Exports>(url: string): Exports | undefined {
  return Reflect.get(Module, '_cache')[fileURLToPath(url)]?.exports;
}

/** The exports of an ES module that the program has evaluated. */
export function namespaceOf<Exports>(url: URL): Exports {
  const [path, require] = [fileURLToPath(url), createRequire(url)];
  const exports: Exports = require(path);
  delete require.cache[path];
  return exports;
}
