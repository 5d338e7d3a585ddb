// Numbers the objects of the program, and remembers of which kind each is, without keeping it alive.

import { codeIn } from '../../../model/facts/fields.ts';
import { globalScope, type ValueShape, valueShapes } from '../../../model/facts/spots.ts';
import { getPrototypeOf, hasOwn, isProxy, SafeWeakMap } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { classNameOf } from '../../base/properties.ts';

/** `closed`: its fields are not shown, because reading them could run code, or shows the whole environment. */
type ObjectKind = Extract<ValueShape, 'object' | 'array' | 'map' | 'set' | 'promise' | 'function'> | Special;
type Special = 'proxy' | 'error' | 'date' | 'bytes' | 'stream' | 'weak' | 'closed';

export interface KnownObject {
  readonly id: number;
  readonly kind: ObjectKind;
  /** The code of its `ValueShape` in records. */
  readonly shape: number;
  /** The name of its class; empty for a plain object. */
  readonly name: string;
  /** Counts down to the next preview that lists its keys, if it has many. */
  skippedPreviews: number;
  /** The keys of its shared places. See sharing.ts. */
  sharedKeys: Record<string, true | undefined> | undefined;
}

const { keyFor } = Symbol;
const { isArray } = Array;
const { isWeakMap, isWeakSet, isMap, isSet, isPromise, isNativeError, isDate, isTypedArray, isModuleNamespaceObject, isBoxedPrimitive } =
  util.types;
const plainPrototype = Object.prototype;
const { env } = process;

const anyArray: KnownObject = { id: 0, kind: 'array', shape: 0, name: '', skippedPreviews: 0, sharedKeys: undefined };
const anyObject: KnownObject = { ...anyArray, kind: 'object' };

export class KnownObjects {
  /** Calls and passes have their ids from this counter too. */
  lastId: number = globalScope;
  /** A private field would be faster here, but would change the hidden class of the object, and so slow down the program's hot code. */
  readonly #known = new SafeWeakMap<object, KnownObject>();
  readonly #symbols = new SafeWeakMap<object, number>();

  /** 0 for one of `Symbol.for`, which its description identifies. */
  idOfSymbol(symbol: symbol): number {
    const key = symbol as unknown as object;
    if (keyFor(symbol) === undefined && !this.#symbols.has(key)) this.#symbols.set(key, ++this.lastId);
    return this.#symbols.get(key) ?? 0;
  }

  /** As {@link of}, without a number. Most members of a preview are plain data that never needs one. */
  ofMember(object: object): KnownObject {
    const known = this.#known.get(object);
    if (known !== undefined || isProxy(object) || typeof object === 'function') return known ?? this.of(object);
    return isArray(object) ? anyArray : getPrototypeOf(object) === plainPrototype ? anyObject : this.of(object);
  }

  of(object: object): KnownObject {
    let known = this.#known.get(object);
    if (known === undefined) {
      const kind = kindOf(object);
      const name = kind === 'proxy' ? 'Proxy' : getPrototypeOf(object) === plainPrototype ? '' : inheritedName(object);
      known = {
        id: ++this.lastId,
        kind,
        shape: codeIn(valueShapes, kind) || codeIn(valueShapes, kind === 'weak' ? 'map' : 'object'),
        name: name === 'Object' ? '' : name,
        skippedPreviews: 0,
        sharedKeys: undefined,
      };
      this.#known.set(object, known);
    }
    return known;
  }
}

/** A framework can put objects without a constructor between a request and its class. */
function inheritedName(object: object): string {
  let name = '';
  for (let at: object | null = object; name === '' && at !== null && !isProxy(at); at = getPrototypeOf(at)) name = classNameOf(at);
  return name;
}

function kindOf(object: object): ObjectKind {
  if (isProxy(object)) return 'proxy';
  if (typeof object === 'function') return 'function';
  if (isArray(object)) return 'array';
  if (getPrototypeOf(object) === plainPrototype) return 'object';
  if (isPromise(object)) return 'promise';
  if (isMap(object)) return 'map';
  if (isSet(object)) return 'set';
  if (isWeakMap(object) || isWeakSet(object)) return 'weak';
  if (isNativeError(object)) return 'error';
  if (isDate(object)) return 'date';
  if (isTypedArray(object)) return 'bytes';
  if (object === env || isModuleNamespaceObject(object) || isBoxedPrimitive(object) || hasOwn(object, 'globalThis')) return 'closed';
  return hasOwn(object, '_readableState') || hasOwn(object, '_writableState') || hasOwn(object, 'outputData') ? 'stream' : 'object';
}
