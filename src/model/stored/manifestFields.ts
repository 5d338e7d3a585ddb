// Reads single fields of a manifest. Each function throws TraceFormatError TRACE_DAMAGED if the field is missing or invalid.

import { TraceFormatError } from '../errors.ts';
import type { Fields } from '../olderLayouts/converter.ts';

export function asFields(value: unknown, name: string): Fields {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) fail(name, 'an object', value);
  return value as Fields;
}

export function asNumber(fields: Fields, name: string): number {
  const value = fields[name];
  if (typeof value !== 'number' || !Number.isFinite(value)) fail(name, 'a number', value);
  return value;
}

export function asTime(fields: Fields, name: string): number {
  const value = asNumber(fields, name);
  if (value < 0 || value > Number.MAX_SAFE_INTEGER) fail(name, `a time from 0 to ${Number.MAX_SAFE_INTEGER} ns`, value);
  return value;
}

export function asText(fields: Fields, name: string): string {
  const value = fields[name];
  if (typeof value !== 'string') fail(name, 'a text', value);
  return value;
}

export function asList(fields: Fields, name: string): readonly unknown[] {
  const value = fields[name];
  if (!Array.isArray(value)) fail(name, 'a list', value);
  return value;
}

export function asTexts(fields: Fields, name: string): readonly string[] {
  const value = fields[name];
  if (!Array.isArray(value) || !value.every((item) => typeof item === 'string')) fail(name, 'a list of texts', value);
  return value;
}

export function fail(name: string, expected: string, found: unknown): never {
  const shown = JSON.stringify(found)?.slice(0, 60) ?? 'nothing';
  throw new TraceFormatError('TRACE_DAMAGED', `manifest, ${name}: expected ${expected}, found ${shown}`);
}
