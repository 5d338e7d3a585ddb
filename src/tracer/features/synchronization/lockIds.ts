// Finds the id of a lock, without running getters or proxy traps and without keeping it alive.

import { contentKey } from '../../../model/contentKey.ts';
import { keyOperators } from '../../../model/source/keyOperators.ts';
import { createObject, hasOwn } from '../../base/intrinsics.ts';
import { isObject } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import { idOf } from '../../resources/registry.ts';
import { evaluate, type Operand, peek, unreadable } from '../sharedState/operands.ts';

/** A longer key is kept as its hash. */
const maxKeyLength = 200;
/** They stand for what can't be read, such as the result of `lockFor(name)`. Their keys name an object and its key. */
const placeholders: Record<string, Placeholder | undefined> = createObject(null);
let sparePlaceholders = 100_000;

/** The operand of `accounts[from.id]` is `[accounts, [from, ['id']]]`. @returns 0 if the lock is unknown */
export function lockIdAt(operand: Operand): number {
  const lock = evaluate(operand, computeOrRead);
  return isObject(lock) ? lockIdOf(lock) : 0;
}

/**
 * Notes the value that the program has computed for a path. Unless the path `isReused` for different locks, its first value counts,
 * because `lockFor(name)` may return a new handle of the same lock each time.
 */
export function bindPath(operand: Operand, value: unknown, isReused: boolean): void {
  const found = evaluate(operand, computeOrRead);
  if (!Placeholder.is(found) || !isObject(value)) return;
  if (isReused || found.boundId === 0) found.boundId = idOf(value);
}

function lockIdOf(lock: object): number {
  return Placeholder.is(lock) && lock.boundId !== 0 ? lock.boundId : idOf(lock);
}

class Placeholder {
  #boundId = 0;

  static is(value: unknown): value is Placeholder {
    return isObject(value) && #boundId in value;
  }

  /** The id of the object that it stands for; 0 if that is unknown. Private, so that no path can read it. */
  get boundId(): number {
    return this.#boundId;
  }

  set boundId(id: number) {
    this.#boundId = id;
  }
}

/** `i + 1` is `[i, ['+'], [1]]`, and this is what it is after the operator. */
class Operation {
  readonly #left: unknown;
  readonly #operator: string;

  constructor(left: unknown, operator: string) {
    this.#left = left;
    this.#operator = operator;
  }

  /** Unlike `instanceof`, it calls no trap of a proxy. */
  static is(value: unknown): value is Operation {
    return isObject(value) && #left in value;
  }

  complete(right: unknown): unknown {
    if (!isPlainKey(this.#left) || !isPlainKey(right)) return unreadable;
    return keyOperators[this.#operator]!(this.#left as number, right as number);
  }
}

/** An operator runs no code of the program for it, and does not throw. */
function isPlainKey(value: unknown): boolean {
  return typeof value === 'number' || typeof value === 'string';
}

function computeOrRead(owner: unknown, key: unknown): unknown {
  if (Operation.is(owner)) return owner.complete(key);
  return typeof key === 'string' && hasOwn(keyOperators, key) ? new Operation(owner, key) : readOrStandIn(owner, key);
}

function readOrStandIn(owner: unknown, key: unknown): unknown {
  const value = peek(owner, key);
  if (value != null || !isObject(owner) || typeof key === 'symbol') return value;
  const name = isObject(key)
    ? `${lockIdOf(owner)}#${idOf(key)}`
    : `${lockIdOf(owner)}.${typeof key === 'string' && key.length > maxKeyLength ? contentKey(key) : key}`;
  if (placeholders[name] === undefined && sparePlaceholders-- > 0) placeholders[name] = new Placeholder();
  return placeholders[name] ?? refuse('locks');
}
