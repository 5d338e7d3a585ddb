// The flags of one name that calls have left set, by their owner and key. A flag is forgotten with its owner.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { isObject } from '../../base/properties.ts';
import { hasRoom } from '../../base/refusals.ts';

interface LeftFlag {
  readonly id: number;
  readonly isCounter: boolean;
  tests: number;
}

type ByKey = Map<unknown, LeftFlag>;

/** For each owner, as in `busy[id]`. */
const maxKeys = 20_000;
/** Stands for the owner of a variable, and for any key that is not an object. */
const none = {};

export class LeftFlags {
  /** By owner, then by the key if that is an object, and then by the key if it is not. So no object is kept alive. */
  readonly #byOwner = new SafeWeakMap<object, WeakMap<object, ByKey>>();

  get(owner: unknown, key: unknown): LeftFlag | undefined {
    return this.#find(owner, key)?.get(plainPart(key));
  }

  /** @returns undefined if there is no room */
  add(owner: unknown, key: unknown, flag: LeftFlag): LeftFlag | undefined {
    const ofOwner = this.#byOwner.get(objectPart(owner)) ?? new SafeWeakMap<object, ByKey>();
    const flags: ByKey = ofOwner.get(objectPart(key)) ?? new Map();
    if (!hasRoom(flags, maxKeys, 'callbacks')) return undefined;

    this.#byOwner.set(objectPart(owner), ofOwner);
    ofOwner.set(objectPart(key), flags);
    flags.set(plainPart(key), flag);
    return flag;
  }

  delete(owner: unknown, key: unknown): void {
    this.#find(owner, key)?.delete(plainPart(key));
  }

  #find(owner: unknown, key: unknown): ByKey | undefined {
    return this.#byOwner.get(objectPart(owner))?.get(objectPart(key));
  }
}

function objectPart(value: unknown): object {
  return isObject(value) ? value : none;
}

function plainPart(value: unknown): unknown {
  return isObject(value) ? undefined : value;
}
