// Numbers the locks of a thread, without running getters or proxy traps and without keeping locks alive.

import { apply, getOwnPropertyDescriptor, hasOwn, isProxy } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { isObject } from '../../base/properties.ts';

/** A value, followed by a path for each key: `accounts[from.id]` is `[accounts, [from, ['id']]]`. */
export type Path = readonly unknown[];

const maxPlaceholders = 10_000;
const maxKeyLength = 200;

// Captured at startup, because the program may replace them.
const { get: getFromMap } = Map.prototype;
const { get: getWeakly, set: setWeakly } = WeakMap.prototype;
const { isMap, isModuleNamespaceObject } = util.types;

export class LockIds {
  readonly #ids = new WeakMap<object, number>();
  #lastId = 0;
  /** Stand for what can't be read, such as the result of `lockFor(name)`. By object and key. */
  readonly #placeholders: Record<string, object> = Object.create(null);
  #placeholderCount = 0;

  /** 0 if unknown. */
  idAt(path: Path): number {
    const lock = this.#follow(path);
    return isObject(lock) ? this.#idOf(lock) : 0;
  }

  #follow(path: Path): unknown {
    let value = path[0];
    for (let at = 1; at < path.length; at++) {
      if (!isObject(value)) return undefined;
      const key = this.#follow(path[at] as Path);
      value = read(value, key) ?? this.#placeholder(value, key);
    }
    return value;
  }

  #placeholder(object: object, key: unknown): object | undefined {
    if (typeof key === 'symbol') return undefined;
    const name = isObject(key) ? `${this.#idOf(object)}#${this.#idOf(key)}` : `${this.#idOf(object)}.${key}`;
    if (name.length > maxKeyLength) return undefined;
    if (!(name in this.#placeholders) && this.#placeholderCount++ < maxPlaceholders) this.#placeholders[name] = {};
    return this.#placeholders[name];
  }

  #idOf(object: object): number {
    const known: number | undefined = apply(getWeakly, this.#ids, [object]);
    if (known === undefined) apply(setWeakly, this.#ids, [object, ++this.#lastId]);
    return known ?? this.#lastId;
  }
}

/** Undefined if it can't be read. */
export function valueAt(path: Path): unknown {
  let value = path[0];
  for (let at = 1; at < path.length; at++) value = isObject(value) ? read(value, valueAt(path[at] as Path)) : undefined;
  return value;
}

/** An own data property, or an entry of a map. Reading from a module could throw. */
function read(object: object, key: unknown): unknown {
  if (isMap(object)) return apply(getFromMap, object, [key]);
  if (isObject(key) || isProxy(object) || isModuleNamespaceObject(object)) return undefined;
  const property = getOwnPropertyDescriptor(object, key as PropertyKey);
  return property !== undefined && hasOwn(property, 'value') ? property.value : undefined;
}
