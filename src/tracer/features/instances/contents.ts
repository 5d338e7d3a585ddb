// Looks into the values that pass between instances, within bounds, and without running code of the program.

import { attempt } from '../../../model/attempt.ts';
import { getOwnPropertyDescriptor, getPrototypeOf, isProxy } from '../../base/intrinsics.ts';

/** Of each object or array. */
const maxValues = 64;
/** A longer text or buffer is not decoded to be compared. */
const maxDecodedLength = 65_536;

// Captured at startup, because the program may replace them.
const { isArray } = Array;
const { isView } = ArrayBuffer;
const { keys } = Object;
const { parse } = JSON;
export const decodeUtf8: (bytes: Uint8Array) => string = Function.prototype.call.bind(Buffer.prototype.utf8Slice);
const bufferPrototype: object = Buffer.prototype;

export function isData(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

export function isList(value: unknown): value is unknown[] {
  return !isProxy(value) && isArray(value);
}

/** A subclass could have a getter for its length. */
export function isBytes(value: unknown): value is Uint8Array {
  return isView(value) && getPrototypeOf(value) === bufferPrototype;
}

/** Whether `test` accepts one of the first elements or fields. */
export function someField(owner: unknown, test: (value: unknown, key: string | number) => unknown, max: number = maxValues): boolean {
  if (!isData(owner) || isProxy(owner) || (!isArray(owner) && (isView(owner) || isNamespace(owner)))) return false;
  const names = isArray(owner) ? undefined : keys(owner);
  const { length } = names ?? (owner as unknown[]);
  for (let at = 0; at < length && at < max; at++) {
    const key = names === undefined ? at : names[at]!;
    if (test(getOwnPropertyDescriptor(owner, key)?.value, key)) return true;
  }
  return false;
}

/** The exports of a module throw until they are initialized. */
function isNamespace(owner: object): boolean {
  return getPrototypeOf(owner) === null && getOwnPropertyDescriptor(owner, Symbol.toStringTag)?.value === 'Module';
}

/** Whether two values are the same, or objects with the same keys and the same scalars at their top level. */
export function isCopy(one: unknown, other: unknown): boolean {
  if (one === other || !isData(one) || !isData(other) || isProxy(one) || isProxy(other)) return one === other;
  return hasFieldsOf(one, other) && hasFieldsOf(other, one);
}

export function hasFieldsOf(whole: object, part: unknown): boolean {
  if (isProxy(whole) || isNamespace(whole)) return false;
  return !someField(part, (value, key) => {
    const own: unknown = getOwnPropertyDescriptor(whole, key)?.value;
    return isData(value) ? !isData(own) : own !== value;
  });
}

/** Whether this very part is one of the values, or a field of one. */
export function holds(values: readonly unknown[] | undefined, part: unknown): boolean {
  return values !== undefined && (includes(values, part) || someValue(values, (each) => someField(each, (field) => field === part)));
}

export function someIn(whole: unknown, values: readonly unknown[]): boolean {
  return someValue(values, (value) => value !== undefined && contains(whole, value));
}

/** Whether `whole` is the part or a copy of it, or has one within two levels. */
export function contains(whole: unknown, part: unknown, depth = 2): boolean {
  if (whole === part || someField(whole, (value) => value === part)) return true;
  return isCopy(whole, part) || (depth > 0 && someField(whole, (value) => isData(value) && contains(value, part, depth - 1)));
}

export function isJsonText(value: unknown): value is string {
  return typeof value === 'string' && (value[0] === '{' || value[0] === '[');
}

/** A buffer as its text, and JSON as its value. */
export function decode(value: unknown): unknown {
  const text = isBytes(value) && value.length <= maxDecodedLength ? decodeUtf8(value) : value;
  return isJsonText(text) && text.length <= maxDecodedLength ? (attempt(() => parse(text) as unknown) ?? text) : text;
}

export function someValue<Value>(values: readonly Value[], test: (value: Value) => boolean | undefined): boolean {
  for (let at = 0; at < values.length; at++) if (test(values[at]!)) return true;
  return false;
}

export function includes(values: readonly unknown[], value: unknown): boolean {
  for (let at = 0; at < values.length; at++) if (values[at] === value) return true;
  return false;
}
