// Reads the texts that an error holds beside its message, without running code of the program.

import { getPrototypeOf, isProxy } from './intrinsics.ts';
import { dataProperty, isObject } from './properties.ts';

/** A trace has these anyway. The `detail` of a database is masked as a message, which keeps the names of its columns. */
const describedFields: readonly string[] = ['name', 'message', 'stack', 'code', 'detail'];
/** For each error, and for each list or object in it. */
const maxValues = 32;
const objectPrototype: object = Object.prototype;

/** Returns the texts in an error's own fields, and in the lists and plain objects in them, such as the parameters of a statement. */
export function textsInFields(error: unknown): readonly string[] {
  if (!isObject(error) || isProxy(error)) return [];
  const names = Object.keys(error).filter((name) => !describedFields.includes(name));
  const values = valuesOf(error, names).flatMap(itemsOf);
  return values.filter((value) => typeof value === 'string');
}

function itemsOf(value: unknown): readonly unknown[] {
  if (!isObject(value) || isProxy(value)) return [value];
  if (Array.isArray(value)) return Array.from({ length: Math.min(value.length, maxValues) }, (_, at) => dataProperty(value, at));
  return (getPrototypeOf(value) ?? objectPrototype) === objectPrototype ? valuesOf(value, Object.keys(value)) : [];
}

function valuesOf(owner: object, names: readonly string[]): readonly unknown[] {
  return names.slice(0, maxValues).map((name) => dataProperty(owner, name));
}
