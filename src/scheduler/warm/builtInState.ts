// Remembers the state of everything that the globals and the built-in modules lead to, and finds what a run has changed in it.

import { types } from 'node:util';
import { runtimeGlobal } from '../../model/contract/launch.ts';
import { whileReplaced } from '../../tracer/base/patch.ts';

export type IgnoredKeys = 'all' | readonly PropertyKey[];

interface Remembered {
  /** How a program gets there, such as `Array.prototype`. */
  readonly name: string;
  readonly parts: readonly unknown[];
  /** Set for a function with only a name and a length. Most objects are such, and counting their keys is many times faster. */
  readonly keyCount: number | undefined;
}

/** What each property adds to the parts of an object, after its prototype and its extensibility. */
const partsOfProperty = 4;
const { ownKeys, getOwnPropertyDescriptor, getPrototypeOf, isExtensible, deleteProperty } = Reflect;
const { is } = Object;
const entryKey = 'entries()';

export class BuiltInState {
  readonly #objects = new Map<object, Remembered>();
  readonly #ignoredKeys: ReadonlyMap<object, IgnoredKeys>;
  readonly #globalKeys: ReadonlySet<PropertyKey>;

  /** @param ignoredKeys - by object: the fields that change by themselves, or that the caller restores */
  constructor(roots: Readonly<Record<string, object>>, ignoredKeys: ReadonlyMap<object, IgnoredKeys>) {
    this.#ignoredKeys = ignoredKeys;
    // Reading a lazy global can add further ones.
    this.#partsOf(globalThis);
    this.#globalKeys = new Set(ownKeys(globalThis));
    this.add({ globalThis, ...roots });
  }

  /** Call it before the program gets the objects. Each part is named by the shortest way to it. */
  add(roots: Readonly<Record<string, object>>): void {
    const open = Object.entries(roots).map(([name, object]) => ({ object, name }));
    for (const { object, name } of open) {
      if (this.#objects.has(object) || (types.isProxy(object) && typeof object !== 'function')) continue;
      // The first reading can replace a lazy accessor with its value.
      this.#partsOf(object);
      const parts = this.#partsOf(object);
      const keys = ownKeys(object);
      const isPlain = typeof object === 'function' && keys.every((key) => key === 'name' || key === 'length');
      this.#objects.set(object, { name, parts, keyCount: isPlain ? keys.length : undefined });
      for (const [at, part] of parts.entries())
        if (Object(part) === part && !this.#objects.has(part as object))
          open.push({ object: part as object, name: nameAt(name, parts, at) });
    }
  }

  /** Removes the globals that the run has added. Returns the name of something that is still different, if there is any. */
  restore(): string | undefined {
    for (const key of this.#keysOf(globalThis)) if (!this.#globalKeys.has(key)) deleteProperty(globalThis, key);
    for (const [object, { name, parts, keyCount }] of this.#objects) {
      if (keyCount !== undefined && ownKeys(object).length === keyCount && getPrototypeOf(object) === parts[0]) continue;
      const now = this.#partsOf(object);
      const length = now.length > parts.length ? now.length : parts.length;
      for (let at = 0; at < length; at++) if (!is(now[at], parts[at])) return nameAt(name, now.length < parts.length ? parts : now, at);
    }
    return undefined;
  }

  #keysOf(object: object): readonly PropertyKey[] {
    const ignored = this.#ignoredKeys.get(object);
    if (ignored === 'all') return [];
    if (object === globalThis) return ownKeys(object).filter((key) => typeof key === 'symbol' || !key.startsWith(runtimeGlobal));
    return ignored === undefined ? ownKeys(object) : ownKeys(object).filter((key) => !ignored.includes(key));
  }

  #partsOf(object: object): readonly unknown[] {
    const parts: unknown[] = [getPrototypeOf(object), isExtensible(object)];
    if (ArrayBuffer.isView(object)) return parts;
    for (const key of this.#keysOf(object)) {
      const { value, get, set, writable, enumerable, configurable } = getOwnPropertyDescriptor(object, key)!;
      const flags = (writable ? 1 : 0) + (enumerable ? 2 : 0) + (configurable ? 4 : 0);
      parts.push(key, get && set && get.name !== 'deprecated' ? readSetting(object, key) : value, get ?? set, flags);
    }
    if (types.isMap(object)) Map.prototype.forEach.call(object, (value, key) => parts.push(entryKey, value, key, 0));
    if (types.isSet(object)) Set.prototype.forEach.call(object, (value) => parts.push(entryKey, value, undefined, 0));
    return parts;
  }
}

/** An accessor such as `EventEmitter.defaultMaxListeners` keeps its value in a closure. Reading the storages of the web would open them. */
function readSetting(owner: object, key: PropertyKey): unknown {
  const isPrototype = typeof owner !== 'function' && Object.hasOwn(owner, 'constructor');
  if (isPrototype || owner === RegExp || key === 'localStorage' || key === 'sessionStorage') return undefined;
  try {
    return whileReplaced(
      process,
      'emitWarning',
      () => {},
      () => Reflect.get(owner, key),
    );
  } catch {
    // It is meant for instances.
    return undefined;
  }
}

function nameAt(owner: string, parts: readonly unknown[], at: number): string {
  if (at < 2) return at === 0 ? `Object.getPrototypeOf(${owner})` : owner;
  const key = String(parts[at - ((at - 2) % partsOfProperty)]);
  return owner === 'globalThis' ? key : `${owner}.${key}`;
}
