// Patches the methods of typed arrays, `DataView`, `Buffer` and `SharedArrayBuffer`, and says which elements a call has used.

import { numberMethod, wholeReads } from '../../model/kinds/memorySteps.ts';
import { fail, guarded } from '../base/guard.ts';
import { apply, defineProperty, getOwnPropertyDescriptor, getPrototypeOf } from '../base/intrinsics.ts';
import { type Method, substitute } from '../base/patch.ts';
import { dataProperty } from '../base/properties.ts';

export interface MethodListener {
  /** Returns the site of the call that has this last argument, or 0. */
  takeSite(last: unknown): number;
  created(buffer: object): void;
  /** It grows whenever the thread may have been ordered with another one. */
  orderings(): number;
  isShared(view: unknown): boolean;
  /** NaN for anything but a typed array. */
  lengthOf(view: unknown): number;
  /** `from` and `count` are in elements. If one is NaN, any element may have been used. */
  used(site: number, isWrite: boolean, view: unknown, from: number, count: number): void;
  /** The fast way for a method that always uses one number of the same size. @returns false if {@link used} is needed */
  usedAgain(site: number, view: unknown, offset: number, bytes: number): boolean;
}

type Use = (on: MethodListener, site: number, view: unknown, result: unknown, a: unknown, b: unknown, c: unknown) => void;

const { max, min, trunc } = Math;
const Bytes = Uint8Array;

/** A view of a whole buffer. */
export function bytesOf(buffer: unknown): Uint8Array {
  return new Bytes(buffer as SharedArrayBuffer);
}

/** NaN if converting it could run code of the program. */
export function toInteger(value: unknown, absent = 0): number {
  if (typeof value === 'number' || typeof value === 'string') return trunc(+value) || 0;
  return value === undefined ? absent : NaN;
}

/** A negative position counts from the end. */
function positionOf(value: unknown, length: number, absent = 0): number {
  const at = toInteger(value, absent);
  return at < 0 ? max(0, length + at) : min(at, length);
}

function useRange(on: MethodListener, site: number, isWrite: boolean, view: unknown, start?: unknown, end?: unknown): void {
  const length = on.lengthOf(view);
  const from = positionOf(start, length);
  on.used(site, isWrite, view, from, positionOf(end, length, length) - from);
}

const readsSome: Use = (on, site, view) => on.used(site, false, view, NaN, NaN);
const writesSome: Use = (on, site, view) => on.used(site, true, view, NaN, NaN);
const readsAll: Use = (on, site, view) => useRange(on, site, false, view);
const writesAll: Use = (on, site, view) => useRange(on, site, true, view);

/** An iterator reads its elements later, perhaps after the thread has been ordered with another one. Its first step after that counts too. */
const iterates: Use = (on, site, view, iterator) => {
  on.used(site, false, view, NaN, NaN);
  if (!on.isShared(view)) return;
  let orderings = on.orderings();
  const noteStep = (step: IteratorResult<unknown>): void => {
    if (orderings === on.orderings() || dataProperty(step, 'done') === true) return;
    on.used(site, false, view, NaN, NaN);
    orderings = on.orderings();
  };
  const { next } = {
    next(this: object): unknown {
      const step: IteratorResult<unknown> = apply(getPrototypeOf(iterator).next, this, []);
      if (this === iterator) guarded('shared memory', noteStep, step);
      return step;
    },
  };
  defineProperty(iterator as object, 'next', { value: next, writable: true, configurable: true });
};

/** A text in the place of a position is an encoding. */
const withoutEncoding = (value: unknown): unknown => (typeof value === 'string' ? undefined : value);

const ofTypedArrays: Readonly<Record<string, Use | null>> = {
  subarray: null,
  keys: null,
  toString: null,
  values: iterates,
  entries: iterates,
  sort: writesAll,
  reverse: writesAll,
  ...Object.fromEntries(wholeReads.map((name) => [name, readsAll])),
  fill: (on, site, view, _result, _value, start, end) => useRange(on, site, true, view, start, end),
  slice: (on, site, view, _result, start, end) => useRange(on, site, false, view, start, end),
  at: (on, site, view, result, index) => on.used(site, false, view, positionOf(index, on.lengthOf(view)), result === undefined ? 0 : 1),
  set(on, site, view, _result, source, offset) {
    const length = on.lengthOf(source);
    on.used(site, false, source, 0, length);
    on.used(site, true, view, toInteger(offset), length >= 0 ? length : toInteger(dataProperty(source, 'length'), NaN));
  },
  copyWithin(on, site, view, _result, target, start, end) {
    const length = on.lengthOf(view);
    const to = positionOf(target, length);
    const from = positionOf(start, length);
    const count = min(positionOf(end, length, length) - from, length - to);
    on.used(site, false, view, from, count);
    on.used(site, true, view, to, count);
  },
};

const ofBuffers: Readonly<Record<string, Use | null>> = {
  slice: null,
  subarray: null,
  fill: (on, site, view, _result, _value, start, end) => useRange(on, site, true, view, withoutEncoding(start), withoutEncoding(end)),
  write: (on, site, view, bytes, _text, offset) => on.used(site, true, view, toInteger(withoutEncoding(offset)), toInteger(bytes)),
  toString: (on: MethodListener, site: number, view: unknown, _result: unknown, _encoding: unknown, start: unknown, end: unknown) =>
    useRange(on, site, false, view, max(0, toInteger(start)), max(0, toInteger(end, Infinity))),
  copy(on, site, view, bytes, target, to, from) {
    on.used(site, false, view, toInteger(from), toInteger(bytes));
    on.used(site, true, target, toInteger(to), toInteger(bytes));
  },
};

const readingBufferMethod = /^(?:equals|compare|includes|indexOf|lastIndexOf|toJSON)$|inspect|Slice$/;

/** A method that is not known may write any byte. */
function useOfBufferMethod(name: string): Use | null | undefined {
  if (Object.hasOwn(ofBuffers, name)) return ofBuffers[name];
  return useOfNumber(name) ?? (readingBufferMethod.test(name) ? readsSome : writesSome);
}

const copiesBuffer: Use = (on, site, buffer, copy, start, end) => {
  on.created(copy as object);
  useRange(on, site, false, bytesOf(buffer), start, end);
};

function useOfNumber(name: string): Use | undefined {
  const [, verb, type, bits] = numberMethod.exec(name) ?? [];
  const bytes = Number(bits) / 8 || (type === 'Double' ? 8 : type === 'Float' ? 4 : 0);
  if (verb === undefined) return undefined;
  const [isWrite, startsWithValue] = [verb === 'set' || verb === 'write', verb === 'write'];
  return (on, site, view, _result, a, b, c) => {
    const offset = toInteger(startsWithValue ? b : a);
    if (bytes === 0 || !on.usedAgain(site, view, offset, bytes))
      on.used(site, isWrite, view, offset, bytes || toInteger(startsWithValue ? c : b));
  };
}

/** To be called before the program runs. @returns the function that patches the methods, which are slower from then on */
export function prepareMemoryMethods(on: MethodListener): () => void {
  const patches: (() => void)[] = [];
  const prepare = (owner: object, useOf: (name: string) => Use | null | undefined): void => {
    const methodAt = (key: PropertyKey): unknown => getOwnPropertyDescriptor(owner, key)?.value;
    // Aliases, such as `values` and `Symbol.iterator`, stay equal.
    for (const [original, keys] of Map.groupBy(Reflect.ownKeys(owner), methodAt)) {
      const use = typeof original === 'function' && keys[0] !== 'constructor' && useOf(String(keys[0]));
      if (!use) continue;
      const wrapper = createWrapper(original as Method, use, on);
      for (const key of keys) patches.push(() => methodAt(key) === original && substitute(owner, key, () => wrapper));
    }
  };
  prepare(getPrototypeOf(Int8Array.prototype), (name) => (Object.hasOwn(ofTypedArrays, name) ? ofTypedArrays[name] : readsSome));
  prepare(DataView.prototype, useOfNumber);
  prepare(Buffer.prototype, useOfBufferMethod);
  prepare(globalThis.SharedArrayBuffer?.prototype ?? {}, (name) => (name === 'slice' ? copiesBuffer : null));
  return () => {
    for (let at = 0; at < patches.length; at++) patches[at]!();
  };
}

/** The buffer whose `write` or `toString` is running. Those know their bytes, and call a method such as `utf8Write`, which does not. */
let delegating: unknown;

function createWrapper(original: Method, use: Use, on: MethodListener): Method {
  const delegates = use === ofBuffers.write || use === ofBuffers.toString;
  return {
    method(this: unknown, ...args: unknown[]): unknown {
      if (this === delegating) return apply(original, this, args);
      const site = on.takeSite(args.length === 0 ? undefined : args[args.length - 1]);
      // A callback can throw, or wait for the writer of an element that was read before.
      if (use === readsAll) guarded('shared memory', () => readsSome(on, site, this, undefined, undefined, undefined, undefined));
      const orderings = use === readsAll ? on.orderings() : 0;
      let result: unknown;
      if (delegates) delegating = this;
      try {
        result = apply(original, this, args);
      } finally {
        delegating = undefined;
      }
      try {
        // A callback can take a lock or send a message between two reads.
        const known = use === readsAll && on.orderings() !== orderings ? readsSome : use;
        known(on, site, this, result, args[0], args[1], args[2]);
      } catch (error) {
        fail('shared memory', error);
      }
      return result;
    },
  }.method;
}
