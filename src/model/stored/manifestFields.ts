// Reads single fields of a manifest. Each function throws TraceFormatError TRACE_DAMAGED if the field is missing or invalid.

import { type Check, describeMismatch, is, isList, isNumber, isRecord, isText, listOf, problemOf } from '../checks.ts';
import { TraceFormatError } from '../errors.ts';
import type { Fields } from '../olderLayouts/converter.ts';

const isTexts = is<readonly string[]>('a list of texts', listOf(isText));

export const asFields = (value: unknown, name: string): Fields => checked(isRecord, value, name);
export const asNumber = (fields: Fields, name: string): number => checked(isNumber, fields[name], name);
export const asText = (fields: Fields, name: string): string => checked(isText, fields[name], name);
export const asList = (fields: Fields, name: string): readonly unknown[] => checked(isList, fields[name], name);
export const asTexts = (fields: Fields, name: string): readonly string[] => checked(isTexts, fields[name], name);

export function asTime(fields: Fields, name: string): number {
  const value = asNumber(fields, name);
  if (value < 0 || value > Number.MAX_SAFE_INTEGER) fail(name, `a time from 0 to ${Number.MAX_SAFE_INTEGER} ns`, value);
  return value;
}

export function fail(name: string, expected: string, found: unknown): never {
  throw new TraceFormatError('TRACE_DAMAGED', `manifest, ${describeMismatch(name, expected, found)}`);
}

function checked<Value>(check: Check<Value>, value: unknown, name: string): Value {
  if (check(value)) return value;
  throw new TraceFormatError('TRACE_DAMAGED', `manifest, ${problemOf(check, value, name)}`);
}
