// Follows the times that are stored in the named fields of plain objects, such as a `createdAt`. times.ts defines the terms.
//
// An object can be copied, so a stored time is known by its key and its value, and not by its object. A spot that reads such a value has a
// time again. Opaque code may get an object that leads to one only if it prints the object, or treats it as an item of a collection.

import { types } from 'node:util';
import { entryOf } from '../../model/entryOf.ts';
import { anyKey, type ConsumedSpot } from '../../model/facts/consumers.ts';
import type { ValueRow } from './derivedValues.ts';
import type { Frame } from './frames.ts';
import { type Heap, stateOf } from './heap.ts';
import { kindOfFunction, type Platform } from './platform.ts';
import type { TimeBuiltIns } from './timeBuiltIns.ts';

/** The language reads these by itself: from something like an array or a set, and from the result of an iterator. */
const protocolKeys = /^(?:\d.*|length|size|value|done)$/;

interface StoredTime {
  readonly value: unknown;
  readonly origin: string;
}

export class TimeFields {
  readonly #heap: Heap;
  readonly #platform: Platform;
  readonly #builtIns: TimeBuiltIns;
  readonly #onDependence: (origin: string) => void;
  /** By key, and then by {@link tokenOf} the value: the origin of each stored time. */
  readonly #stored = new Map<string, Map<unknown, string>>();
  /** By spot: the objects whose fields a function is about to write. */
  readonly #holders = new WeakMap<Frame, Map<number, unknown>>();
  readonly #unseenKeys = new Set<string>();
  /** Code that is not understood can keep an object, and read it at any moment. */
  #isUnderstood = true;

  constructor(heap: Heap, platform: Platform, builtIns: TimeBuiltIns, onDependence: (origin: string) => void) {
    this.#heap = heap;
    this.#platform = platform;
    this.#builtIns = builtIns;
    this.#onDependence = onDependence;
  }

  noteHolder({ spot: { consumer, index }, start, frame, value }: ValueRow): void {
    const isWritten = consumer?.kind === 'field' && consumer.isWrite;
    if (!isWritten && !start.isInitializer) return;
    const holders = this.#holders.get(frame) ?? new Map<number, unknown>();
    this.#holders.set(frame, holders.set(index, value));
  }

  /** For a member of a literal, or an assignment. Returns false if the time can't be followed in that field. */
  store({ spot, frame, value }: ValueRow, origin: string): boolean {
    const isAssigned = spot.role === 'setField';
    const key = (isAssigned ? spot.key : spot.memberKey) || anyKey;
    if (key === anyKey || protocolKeys.test(key) || !this.#isUnderstood) return false;
    if (this.#unseenKeys.has(key) || this.#unseenKeys.has(anyKey)) return false;
    if (isAssigned && !this.#isPlainField(this.#holders.get(frame)?.get(spot.holder ?? 0), key)) return false;
    entryOf(this.#stored, key, () => new Map<unknown, string>()).set(tokenOf(value), origin);
    return true;
  }

  /** Undefined unless the spot has taken a stored time from a field. */
  findOrigin({ spot, value }: ValueRow): string | undefined {
    const key = this.#stored.size === 0 ? undefined : keyReadBy(spot);
    if (key === undefined) return undefined;
    if (key !== anyKey) return this.#findStored(key, value);

    // Under an unknown key, an equal value need not be the time, and must not be hidden in the output. A nested pattern can take a text apart.
    const mayBePart = spot.memberKey === anyKey && Object(value) !== value;
    for (const [token, origin] of this.#listStored(anyKey))
      if (Object.is(token, tokenOf(value)) || (mayBePart && typeof token === 'string')) this.#onDependence(origin);
    return undefined;
  }

  noteUnseenKeys(keys: readonly string[]): void {
    for (const key of keys) {
      if (this.#unseenKeys.has(key)) continue;
      this.#unseenKeys.add(key);
      for (const [, origin] of this.#listStored(key)) this.#onDependence(origin);
    }
  }

  noteNotUnderstood(): void {
    this.#isUnderstood = false;
    for (const [, origin] of this.#listStored(anyKey)) this.#onDependence(origin);
    this.#stored.clear();
  }

  /** Call this when opaque code runs with the `handed` values, among which is its own function unless that is unknown. */
  noteOpaqueUse(handed: readonly unknown[], isCalleeUnknown = false): void {
    const reachable = this.#listReachable(handed);
    if (!isCalleeUnknown && !reachable.some((each) => this.#mayUseFields(each))) return;
    for (const { origin } of this.#listAmong(reachable)) this.#onDependence(origin);
  }

  /** Returns the stored times to which a value leads. */
  listWithin(value: unknown): readonly StoredTime[] {
    return this.#listAmong(this.#listReachable([value]));
  }

  #listAmong(objects: readonly object[]): readonly StoredTime[] {
    const times: StoredTime[] = [];
    for (const object of objects)
      for (const key of this.#stored.keys()) {
        const value: unknown = Reflect.getOwnPropertyDescriptor(object, key)?.value;
        const origin = this.#findStored(key, value);
        if (origin !== undefined) times.push({ value, origin });
      }
    return times;
  }

  /** Returns nothing as long as no time is stored. */
  #listReachable(values: readonly unknown[]): readonly object[] {
    const reached = new Set<object>();
    const open = this.#stored.size === 0 ? [] : [...values];
    while (open.length > 0) {
      const next = open.pop() as object;
      if (Object(next) !== next || reached.has(next) || types.isProxy(next) || types.isModuleNamespaceObject(next)) continue;
      reached.add(next);
      if (this.#platform.has(next) || ArrayBuffer.isView(next)) continue;
      for (const inner of [...this.#heap.contentsOf(next), ...stateOf(next)]) open.push(inner);
    }
    return [...reached];
  }

  /** What a bound function does shows in its contents. */
  #mayUseFields(object: object): boolean {
    if (typeof object !== 'function' || this.#builtIns.containers.has(object) || this.#builtIns.printers.has(object)) return false;
    return this.#platform.has(object) || kindOfFunction(object) === 'other';
  }

  /** Whether an assignment only stores the value, in an object whose fields no built-in reads by itself. */
  #isPlainField(holder: unknown, key: string): boolean {
    if (Object(holder) !== holder || holder === process.env || this.#platform.has(holder)) return false;
    for (let at = holder as object | null; at !== null && at !== Object.prototype; at = Object.getPrototypeOf(at)) {
      if (types.isProxy(at) || Reflect.getOwnPropertyDescriptor(at, key)?.set !== undefined) return false;
    }
    return Object.prototype.toString.call(holder) === '[object Object]';
  }

  #findStored(key: string, value: unknown): string | undefined {
    return this.#stored.get(key)?.get(tokenOf(value));
  }

  #listStored(key: string): readonly (readonly [token: unknown, origin: string])[] {
    const lists = key === anyKey ? [...this.#stored.values()] : [this.#stored.get(key) ?? []];
    return lists.flatMap((each) => [...each]);
  }
}

/** The key of the field from which a spot may have its value. */
export function keyReadBy({ role, key, memberKey, use }: ConsumedSpot): string | undefined {
  if (role === 'field') return key || anyKey;
  // A pattern can also assign to a field, and an import can be a field of `module.exports`.
  if (role === 'setField' || role === 'import') return anyKey;
  return use === 'member' ? undefined : memberKey;
}

/** The copy of a `Date` has the same token, and so do both zeros. */
function tokenOf(value: unknown): unknown {
  if (types.isDate(value)) return Date.prototype.getTime.call(value);
  return value === 0 ? 0 : value;
}
