// Observes the creation of a class's instances by replacing the class with one that looks identical to the program.

import { guarded, mimicOriginal, type RegisterPatch } from '../patching/patchMethod.ts';
import { createReplacementClass, hasReplacementClass } from '../patching/replacementClass.ts';

type Class = abstract new (...args: never[]) => object;
type OnCreate<Instance> = (instance: Instance, args: readonly unknown[]) => void;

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
