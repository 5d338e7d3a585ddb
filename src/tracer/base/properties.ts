// Reads the objects of the program and of Node.js without running a getter or a trap of the program.

import { createObject, getOwnPropertyDescriptor, getOwnPropertySymbols, getPrototypeOf, hasOwn, isProxy } from './intrinsics.ts';

/** By description. Listing the symbols of a socket is slow, and is needed for each request. */
const lastSymbols: Record<string, symbol | undefined> = createObject(null);

export function isObject(value: unknown): value is object {
  return typeof value === 'function' || (typeof value === 'object' && value !== null);
}

/** The value of an own property; undefined if it has a getter. */
export function dataProperty(owner: unknown, name: PropertyKey): unknown {
  if (typeof owner !== 'object' || owner === null || isProxy(owner)) return undefined;
  return getOwnPropertyDescriptor(owner, name)?.value;
}

/** Finds an own symbol by its description. Node.js uses such symbols for internal state. */
export function symbolOf(owner: object, description: string): symbol | undefined {
  const last = lastSymbols[description];
  if (last !== undefined && hasOwn(owner, last)) return last;

  const symbols = getOwnPropertySymbols(owner);
  for (let at = 0; at < symbols.length; at++) {
    if (symbols[at]!.description !== description) continue;
    lastSymbols[description] = symbols[at];
    return symbols[at];
  }
  return undefined;
}

export function getSymbolProperty(owner: object, description: string): unknown {
  const symbol = symbolOf(owner, description);
  return symbol && (owner as Record<symbol, unknown>)[symbol];
}

/** The getter of an own property, to be called with `Reflect.apply`. */
export function getterOf<Value>(owner: object, name: string): (this: unknown) => Value {
  return getOwnPropertyDescriptor(owner, name)!.get!;
}

/** The last object in a chain of prototypes that has this property: the base class of a library, not the user's subclass. */
export function definerOf(prototype: object, name: string): object | undefined {
  let owner: object | undefined;
  for (let at: object | null = prototype; at !== null && !isProxy(at); at = getPrototypeOf(at))
    if (getOwnPropertyDescriptor(at, name) !== undefined) owner = at;
  return owner;
}

export function classNameOf(subject: object): string {
  const made = dataProperty(getPrototypeOf(subject), 'constructor');
  const isFunction = typeof made === 'function' && !isProxy(made);
  const name: unknown = isFunction ? getOwnPropertyDescriptor(made, 'name')?.value : '';
  return typeof name === 'string' ? name : '';
}

let ownerSymbol: symbol | undefined;

/** The object, such as a `Socket`, to which a native handle belongs. */
export function ownerOf(handle: object): unknown {
  ownerSymbol ??= symbolOf(handle, 'owner_symbol');
  return ownerSymbol && (handle as Record<symbol, unknown>)[ownerSymbol];
}

let refSymbol: symbol | undefined;

/** Whether a timer keeps its thread running. Does not call `hasRef`, which the program may have replaced. */
export function isReferenced(timer: object): boolean {
  refSymbol ??= symbolOf(timer, 'refed');
  return refSymbol !== undefined && (timer as Record<symbol, unknown>)[refSymbol] === true;
}
