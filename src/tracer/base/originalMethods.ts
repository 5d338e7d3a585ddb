// What the tracer calls after the program has replaced a method of a built-in. Only code that scripts/building/ownBuiltIns.mjs adds imports this.
//
// The build leaves this file and intrinsics.ts as they are. So after its start, it must neither iterate nor call a built-in's method.

import { apply, createObject, getPrototypeOf, hasOwn, isProxy, SafeWeakMap } from './intrinsics.ts';
import { util } from './nodeUtil.ts';

type Method = (...args: unknown[]) => unknown;
type Methods = Readonly<Record<PropertyKey, Method | undefined>>;

const { setPrototypeOf } = Object;
/** The tracer replaces `toString` of functions itself. */
export const functionText: () => string = Function.prototype.toString;
const { bind } = Function.prototype;
const { isRegExp } = util.types;
const toObject = Object;
const OriginalRegExp = RegExp;
const iteratorKey: typeof Symbol.iterator = Symbol.iterator;

const originals = new SafeWeakMap<object, Methods>();

/** To be called before the program runs. */
export function keepOriginals(prototype: object): object {
  originals.set(prototype, createObject(null, Object.getOwnPropertyDescriptors(prototype)));
  return prototype;
}

/** The original methods of an expression look up `exec` and its species again. With this prototype, they find the originals. */
const ownRegExpPrototype: object = createObject(null, {
  ...Object.getOwnPropertyDescriptors(RegExp.prototype),
  constructor: { value: { [Symbol.species]: constructRegExp } },
});

function constructRegExp(pattern: RegExp, flags: string): RegExp {
  return setPrototypeOf(new OriginalRegExp(pattern.source, flags), ownRegExpPrototype);
}

/** Returns undefined unless `receiver` inherits that method from a prototype whose originals are kept. */
function findOriginal(receiver: unknown, key: PropertyKey): Method | undefined {
  for (let link = toObject(receiver); link !== null && !isProxy(link); link = getPrototypeOf(link)) {
    const original = originals.get(link)?.[key];
    if (original !== undefined || hasOwn(link, key)) return original;
  }
  return undefined;
}

/** Returns a stand-in for `receiver` on which a call of `name` reaches the original method. */
export function withOriginal(receiver: unknown, name: string): unknown {
  const original = receiver === undefined || receiver === null ? undefined : findOriginal(receiver, name);
  if (original === undefined || original === functionText) return receiver;

  protectRegExp(receiver);
  // A bound function adds no frame to a stack.
  if (typeof receiver !== 'string') return { [name]: apply(bind, original, [receiver]) };
  const callOnString = (...args: unknown[]): unknown => {
    if (args.length > 0) protectRegExp(args[0]);
    return apply(original, receiver, args);
  };
  return { [name]: callOnString };
}

/** The tracer runs only its own expressions, so it may change them. */
function protectRegExp(value: unknown): void {
  if (isRegExp(value)) setPrototypeOf(value, ownRegExpPrototype);
}

/** Returns a stand-in for `items` that iterates with the original methods. Returns a value that is not iterable as it is. */
export function withOriginalIterator(items: unknown): unknown {
  if (items === undefined || items === null) return items;
  const open = findOriginal(items, iteratorKey) ?? (items as Methods)[iteratorKey];
  if (open === undefined) return items;

  const iterator = apply(open, items, []) as Methods;
  const originalNext = findOriginal(iterator, 'next');
  const next = originalNext ?? iterator.next!;
  // Of the built-in iterators, only generators have that method by themselves.
  const close = originalNext === undefined ? iterator.return : findOriginal(iterator, 'return');
  const standIn = { next: () => apply(next, iterator, []), return: close && (() => apply(close, iterator, [])) };
  return { [iteratorKey]: () => standIn };
}
