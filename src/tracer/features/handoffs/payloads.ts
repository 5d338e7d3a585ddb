// Reads payloads and headers without running code of the program.

import { apply, getOwnPropertyDescriptor, getPrototypeOf, isProxy } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { definerOf } from '../../base/properties.ts';
import { parentInRawHeaders } from '../requests/traceContext.ts';
import type { Id } from './items.ts';

const maxValues = 2000;
const maxDepth = 32;
const { isDate, isUint8Array } = util.types;
const { toJSON: dateToJson } = Date.prototype;

/** Empty for a value that is neither a string nor bytes. */
export function bytesOf(value: unknown): Uint8Array {
  if (isUint8Array(value)) return value;
  return Buffer.from(typeof value === 'string' ? value : '');
}

/** The trace id and the parent id in the value of a header `traceparent`; undefined if it is not valid. */
export function traceparentOf(value: unknown): string | undefined {
  return typeof value === 'string' ? parentInRawHeaders(['traceparent', value]) : undefined;
}

/** Equal for a value and its copy through JSON, in any order of the keys. Undefined if it is large, or has a getter or a `toJSON`. */
export function jsonPayloadOf(value: unknown): Id | undefined {
  const parts: (string | Uint8Array)[] = [];
  return addValue(parts, value, 0) ? parts : undefined;
}

function addValue(parts: (string | Uint8Array)[], value: unknown, depth: number): boolean {
  if (parts.length > maxValues || depth > maxDepth || typeof value === 'bigint') return false;
  if (typeof value !== 'object' || value === null) parts.push(isOmitted(value) ? 'null' : JSON.stringify(value));
  else if (isUint8Array(value)) parts.push('bytes', value);
  else if (isDate(value) && getPrototypeOf(value) === Date.prototype) parts.push(JSON.stringify(apply(dateToJson, value, [])));
  else return !isProxy(value) && definerOf(value, 'toJSON') === undefined && addFields(parts, value, depth);
  return true;
}

function addFields(parts: (string | Uint8Array)[], value: object, depth: number): boolean {
  const isList = Array.isArray(value);
  if (isList && value.length > maxValues) return false;
  parts.push(isList ? '[' : '{');
  for (const key of isList ? Object.keys(value) : Object.keys(value).sort()) {
    const property = getOwnPropertyDescriptor(value, key)!;
    if (property.get !== undefined) return false;
    if (!isList && isOmitted(property.value)) continue;
    parts.push(key);
    if (!addValue(parts, property.value, depth + 1)) return false;
  }
  parts.push('end');
  return true;
}

function isOmitted(value: unknown): boolean {
  return value === undefined || typeof value === 'function' || typeof value === 'symbol';
}
