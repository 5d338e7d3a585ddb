// Reads the values in the condition of a loop, without running code of the program.

import { apply, getPrototypeOf, isProxy } from '../../base/intrinsics.ts';
import { getterOf, isObject } from '../../base/properties.ts';
import { evaluate, type Operand, peekExactly, unreadable } from '../sharedState/operands.ts';

/** See transform/conditions. It throws if a variable has no value yet. */
export type ReadOperands = () => readonly Operand[];

type Getter = readonly [prototype: object, key: string, get: (this: unknown) => unknown];

const getterAt = (prototype: object, key: string): Getter => [prototype, key, getterOf(prototype, key)];

export class ConditionValues {
  // Captured at startup, because the program may replace them, and the tracer does.
  static readonly #getters: readonly Getter[] = [
    getterAt(AbortController.prototype, 'signal'),
    getterAt(AbortSignal.prototype, 'aborted'),
    getterAt(getPrototypeOf(new globalThis.Set()), 'size'),
    getterAt(getPrototypeOf(new globalThis.Map()), 'size'),
  ];

  /** Whether a getter or a proxy has hidden a value. */
  hasUnreadable = false;
  readonly #read: ReadOperands;
  readonly #values: unknown[] = [];

  constructor(read: ReadOperands) {
    this.#read = read;
    this.update();
  }

  /** @returns whether a value has changed since the last call */
  update(): boolean {
    let hasChanged = false;
    try {
      const operands = this.#read();
      for (let at = 0; at < operands.length; at++) {
        const value = evaluate(operands[at]!, ConditionValues.#peek);
        if (value === unreadable) this.hasUnreadable = true;
        if (!Object.is(value, this.#values[at])) hasChanged = true;
        this.#values[at] = value;
      }
    } catch {
      this.hasUnreadable = true;
    }
    return hasChanged;
  }

  static #peek(owner: unknown, key: unknown): unknown {
    if (owner === undefined || owner === null) return undefined;
    if (typeof owner === 'string' && key === 'length') return owner.length;
    const value = peekExactly(owner, key);
    if (value !== unreadable || !isObject(owner) || isProxy(owner)) return value;
    const getters = ConditionValues.#getters;
    for (let at = 0; at < getters.length; at++)
      if (getters[at]![1] === key && getters[at]![0] === getPrototypeOf(owner)) return apply(getters[at]![2], owner, []);
    return unreadable;
  }
}
