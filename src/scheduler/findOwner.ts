// Finds where a method of a native handle is defined.

/** The object in the prototype chain of `instance` that defines `name`. */
export function findOwner(instance: object, name: string): object | null {
  let owner: object | null = instance;
  while (owner !== null && !Object.hasOwn(owner, name)) owner = Object.getPrototypeOf(owner) as object | null;
  return owner;
}
