// Turns the uses of objects into reads and writes. watchAccesses.ts defines the terms of this folder.
//
//     account.balance         reads that field
//     account.balance = 0     writes it
//     list.sort()             hands the list over to opaque code
//
// An object that is handed over counts as read, and so does every object that is reachable from it. Its *state*, which is its fields and
// entries, is compared at the end of the step to find writes. So the methods of collections need not be known by name.
//
// An object with a *hidden* state, such as a promise or an iterator, counts as written. It is presumed to reference the values that were
// handed over when it was created or settled.

import { types } from 'node:util';
import type { Footprints } from './footprints.ts';
import { type Effect, kindOfFunction, type Platform, statefulAccessorsOf } from './platform.ts';

/** A step that hands over more fields and entries than this is not understood. */
const maxParts = 200_000;

export class Heap {
  readonly #footprints: Footprints;
  readonly #platform: Platform;
  /** Maps each object with a hidden state to the values that it may reference. */
  readonly #contents = new WeakMap<object, readonly unknown[]>();
  /** Maps each `resolve` or `reject` function to its promise, or to null if that is unknown. */
  readonly #promises = new WeakMap<object, object | null>();
  /** The objects that the running step has handed over, each with its state at that time. */
  readonly #states = new Map<object, readonly unknown[] | undefined>();
  /** The built-ins that the running step has passed as data, each with its state at that time. */
  readonly #builtInStates = new Map<object, readonly unknown[]>();
  readonly #writtenFields: { readonly holder: object; readonly key: PropertyKey; readonly before: unknown }[] = [];
  #parts = 0;

  constructor(footprints: Footprints, platform: Platform) {
    this.#footprints = footprints;
    this.#platform = platform;
  }

  /** Records that the object has a hidden state, which may reference these values. */
  hide(object: object, contents: readonly unknown[]): void {
    this.#contents.set(object, contents);
  }

  contentsOf(object: object): readonly unknown[] {
    return this.#contents.get(object) ?? [];
  }

  /** Call this with the result of an opaque call that got the `handed` values. */
  noteResult(result: object, handed: readonly unknown[]): void {
    if (this.#contents.has(result) || types.isProxy(result) || this.#platform.has(result)) return;
    const isBound = typeof result === 'function' && kindOfFunction(result) === 'bound';
    if (isBound || isNativeIterator(result)) this.hide(result, handed);
  }

  /** Only the first call for a function counts. */
  noteFunction(value: object, promise: object | null): void {
    if (kindOfFunction(value) === 'resolver' && !this.#promises.has(value)) this.#promises.set(value, promise);
  }

  /** Returns the value of the field, or undefined if that is not certain. The holder is handed over if its code has no probes. */
  read(holder: object, key: PropertyKey): unknown {
    for (let at: object | null = holder; at !== null; at = Object.getPrototypeOf(at)) {
      if (this.#isExotic(at)) break;
      this.#footprints.access(at, key, false);
      const property = Reflect.getOwnPropertyDescriptor(at, key);
      if (property === undefined) continue;
      if ('value' in property) return property.value;
      const accessors = [property.get, property.set].filter((each) => each !== undefined);
      if (accessors.some((each) => kindOfFunction(each) !== 'probed')) this.#handOverWith(holder, accessors);
      return undefined;
    }
    if (this.#isExotic(holder) || inheritsFromProxy(holder)) this.handOver(holder);
    return undefined;
  }

  /** Call this before the write. A new key writes the whole object, because it changes the order of the keys or the length of an array. */
  write(holder: object, key: PropertyKey): void {
    this.read(holder, key);
    if (this.#isExotic(holder)) return;
    // Other built-ins read such a field without a probe, as `new Error` reads `Error.stackTraceLimit`.
    if (this.#platform.has(holder)) this.#footprints.accessAll();
    const changesShape = key === 'length' || !Object.hasOwn(holder, key);
    this.#footprints.access(holder, changesShape ? undefined : key, true, changesShape);
    if (!changesShape && this.#footprints.step > 0) this.#writtenFields.push({ holder, key, before: fieldOf(holder, key) });
  }

  handOver(value: unknown): void {
    const open = [value];
    while (open.length > 0 && this.#footprints.isUnderstood) {
      const next = open.pop();
      if (Object(next) !== next || this.#states.has(next as object)) continue;
      for (const inner of this.#visit(next as object)) open.push(inner);
    }
  }

  /** Call this for a value that opaque code gets as data. If the value is a built-in, that code can read and change its fields. */
  expose(value: unknown): void {
    const builtIn = value as object;
    if (!this.#platform.has(value) || this.#footprints.step === 0 || this.#builtInStates.has(builtIn)) return;
    if (statefulAccessorsOf(builtIn).length > 0) this.#footprints.accessAll();
    this.#builtInStates.set(builtIn, stateOf(builtIn));
  }

  /** Adds the writes of the code without probes. Call it at the end of a step, and before the continuation of a join. */
  flush(): void {
    for (const { holder, key, before } of this.#writtenFields.splice(0))
      if (!Object.is(before, fieldOf(holder, key))) this.#footprints.noteChange(holder, key);
    for (const [object, before] of this.#states)
      if (before !== undefined && !areEqual(before, stateOf(object))) this.#footprints.access(object, undefined, true);
    for (const [builtIn, before] of this.#builtInStates) if (!areEqual(before, stateOf(builtIn))) this.#footprints.accessAll();
    this.#builtInStates.clear();
    this.#states.clear();
    this.#parts = 0;
  }

  /**
   * Whether the fields of an object run code, or are the bytes of a buffer that other views can share. A patched class, such as `Date`, is a
   * proxy that leaves its fields alone.
   */
  #isExotic(object: object): boolean {
    return (types.isProxy(object) && !this.#platform.has(object)) || ArrayBuffer.isView(object);
  }

  #handOverWith(holder: object, accessors: readonly object[]): void {
    // The stack of an error is such a field.
    if (!types.isNativeError(holder)) for (const each of accessors) this.handOver(each);
    this.handOver(holder);
  }

  /** Records the use of one object, and returns the values that it references. */
  #visit(object: object): readonly unknown[] {
    this.#states.set(object, undefined);
    const effect = this.#platform.get(object);
    if (effect !== undefined) return this.#noteEffect(effect);
    if (types.isProxy(object)) return this.#giveUp();
    if (this.#platform.get(Object.getPrototypeOf(object)) === 'usesDatabase') return this.#noteEffect('usesDatabase');
    if (types.isModuleNamespaceObject(object)) return this.#giveUp();
    if (this.#contents.has(object) || types.isPromise(object) || types.isGeneratorObject(object)) {
      this.#footprints.access(object, undefined, true);
      return this.contentsOf(object);
    }
    if (typeof object === 'function' && kindOfFunction(object) === 'resolver') return this.#settle(object);
    if (typeof object === 'function' && kindOfFunction(object) !== 'probed') return this.#giveUp();
    if (isNativeIterator(object)) return this.#giveUp();
    if (ArrayBuffer.isView(object)) return [object.buffer];
    if (Array.isArray(object) && object.length > maxParts) return this.#giveUp();

    const state = stateOf(object);
    this.#parts += state.length;
    if (this.#parts > maxParts) return this.#giveUp();
    this.#states.set(object, state);
    this.#footprints.access(object, undefined, false);
    // The first part is the prototype, which is no data.
    for (const member of state.slice(1)) this.expose(member);
    return state;
  }

  #settle(resolver: object): readonly unknown[] {
    const promise = this.#promises.get(resolver);
    if (promise) this.#footprints.access(promise, undefined, true);
    else this.#footprints.accessWorld('resolvers', true);
    return [];
  }

  #noteEffect(effect: Effect): readonly unknown[] {
    if (effect === 'prints') this.#footprints.accessWorld('output', true);
    if (effect === 'clearsTimer') this.#footprints.accessWorld('timers', true);
    if (effect === 'usesDatabase') this.#footprints.accessWorld('databases', true);
    if (effect === 'anything') this.#footprints.accessAll();
    return [];
  }

  #giveUp(): readonly unknown[] {
    this.#footprints.giveUp();
    return [];
  }
}

/** Whether an object is a built-in iterator, such as `list.values()` or the result of its `map`. */
export function isNativeIterator(object: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (prototype === null || types.isProxy(prototype)) return false;
  const tag: unknown = Reflect.getOwnPropertyDescriptor(prototype, Symbol.toStringTag)?.value;
  return typeof tag === 'string' && tag.includes('Iterator');
}

function inheritsFromProxy(object: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(object);
  return prototype !== null && (types.isProxy(prototype) || inheritsFromProxy(prototype));
}

/** Returns everything that opaque code can see and change in the object itself. */
export function stateOf(object: object): readonly unknown[] {
  const state: unknown[] = [Object.getPrototypeOf(object), Object.isExtensible(object)];
  const isError = types.isNativeError(object);
  for (const key of Reflect.ownKeys(object)) {
    if (isError && key === 'stack') continue;
    const { value, get, set, writable, enumerable } = Reflect.getOwnPropertyDescriptor(object, key)!;
    state.push(key, value, get, set, writable, enumerable);
  }
  if (types.isMap(object)) Map.prototype.forEach.call(object, (value, key) => state.push(key, value));
  if (types.isSet(object)) Set.prototype.forEach.call(object, (value) => state.push(value));
  if (types.isDate(object)) state.push(Date.prototype.getTime.call(object));
  if (types.isAnyArrayBuffer(object) && object.byteLength > 0) state.push(Buffer.from(object).toString('latin1'));
  return state;
}

/** Returns the value of a field. An accessor gets a new symbol, so that it always counts as changed. */
function fieldOf(holder: object, key: PropertyKey): unknown {
  const property = Reflect.getOwnPropertyDescriptor(holder, key);
  return property !== undefined && 'value' in property ? property.value : Symbol();
}

function areEqual(before: readonly unknown[], after: readonly unknown[]): boolean {
  return before.length === after.length && before.every((value, at) => Object.is(value, after[at]));
}
