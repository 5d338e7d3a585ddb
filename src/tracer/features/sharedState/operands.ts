// Evaluates the operands of probes without running code of the program, and names values without keeping them alive.

import { attempt } from '../../../model/attempt.ts';
import { apply, getOwnPropertyDescriptor, getPrototypeOf, hasOwn, isProxy } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { isObject } from '../../base/properties.ts';
import { idOf } from '../../resources/registry.ts';

/** A value, followed by the operands of the keys that lead from it to the result: `[users, [id], ['name']]` for `users[id].name`. */
export type Operand = readonly unknown[];

// Captured at startup, because the program may replace them.
const { get: getEntry, has: hasEntry } = Map.prototype;

/** Returns the value of an operand. With `peek`, that is undefined if a getter, a proxy or a prototype is in the way. */
export function evaluate(operand: Operand, read: typeof peek = peek): unknown {
  let value = operand.length === 0 ? undefined : operand[0];
  for (let index = 1; index < operand.length; index++) value = read(value, evaluate(operand[index] as Operand, read));
  return value;
}

export function peek(owner: unknown, key: unknown): unknown {
  if (!isObject(owner) || util.types.isProxy(owner)) return undefined;
  if (util.types.isMap(owner)) return apply(getEntry, owner, [key]);
  if (isObject(key)) return undefined;
  // An export of a module throws until it is initialized.
  const property = attempt(() => getOwnPropertyDescriptor(owner, key as PropertyKey));
  return property !== undefined && hasOwn(property, 'value') ? property.value : undefined;
}

/** The result of {@link peekExactly} if only running code of the program would tell. */
export const unreadable: symbol = Symbol();

/** Like {@link peek}, but follows prototypes. A missing field is undefined, and one behind a getter or a proxy is {@link unreadable}. */
export function peekExactly(owner: unknown, key: unknown): unknown {
  if (!isObject(owner) || key === unreadable) return unreadable;
  const isMap = util.types.isMap(owner);
  if (isMap && apply(hasEntry, owner, [key])) return apply(getEntry, owner, [key]);
  if (isObject(key)) return unreadable;
  for (let at: object | null = owner; at !== null; at = getPrototypeOf(at)) {
    if (isProxy(at)) return unreadable;
    try {
      const property = getOwnPropertyDescriptor(at, key as PropertyKey);
      if (property !== undefined) return hasOwn(property, 'value') ? property.value : unreadable;
    } catch {
      // An export of a module throws until it is initialized.
      return unreadable;
    }
  }
  return undefined;
}

const maxNameLength = 1024;

/** Equal values have equal names. Empty for unknown values, symbols and long strings. Names are never recorded. */
export function nameValue(value: unknown): string {
  if (value === undefined || value === null || typeof value === 'symbol') return '';
  if (!isObject(value)) return typeof value === 'string' && value.length > maxNameLength ? '' : `=${value}`;
  return `#${idOf(value)}`;
}

/** Names the place that the operands of a report identify, from the index `first` on. Empty if a part is unknown. */
export function namePlace(report: readonly unknown[], first: number): string {
  let place = '';
  for (let index = first; index < report.length; index++) {
    const part = nameValue(evaluate(report[index] as Operand));
    if (part === '') return '';
    place += `${part}\0`;
  }
  return place;
}
