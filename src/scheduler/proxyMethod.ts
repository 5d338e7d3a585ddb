// Replaces a method by one that calls the original.

export type Original = (this: unknown, ...args: unknown[]) => unknown;

/** Does nothing if `owner` has no such method. The replacement has the name and the properties of the original. */
export function proxyMethod(owner: object, name: string, call: (original: Original, self: object, args: unknown[]) => unknown): void {
  const original: unknown = Reflect.get(owner, name);
  if (typeof original === 'function') Reflect.set(owner, name, new Proxy(original as Original, { apply: call }));
}

/** The object in the prototype chain of `instance` that defines `name`. */
export function findOwner(instance: object, name: string): object | null {
  let owner: object | null = instance;
  while (owner !== null && !Object.hasOwn(owner, name)) owner = Object.getPrototypeOf(owner) as object | null;
  return owner;
}
