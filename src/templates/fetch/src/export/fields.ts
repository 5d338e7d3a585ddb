// Replaces JSON bodies with the fields that an export keeps. A path looks like `total.cents` or `tags.0`, and `.` is the whole value.

import { bodyText } from '../features/charsets.ts';
import { isFailure, type Result } from '../outcomes.ts';
import type { Batches, Row } from './records.ts';
import { Warnings } from './warnings.ts';

export interface Selection {
  readonly fields: readonly string[];
  /** The path of an array. Each of its items becomes a row, and the paths of the fields start there. */
  readonly each?: string | undefined;
}

/** Returns the rows of an export, which can be read several times. After that, `warnings` says what they lack. */
export function selectRows(readBatches: () => Batches, selection?: Selection): Batches & { warnings(): string[] } {
  let warnings = new Warnings();
  return {
    *[Symbol.iterator]() {
      warnings = new Warnings();
      for (const batch of readBatches()) {
        for (const result of batch) warnings.addResult(result);
        yield* selection === undefined ? [batch] : pickFields([batch], selection, warnings);
      }
    },
    warnings: () => warnings.describe(),
  };
}

/** A missing field is null. A failure, and a body that is not JSON or lacks the array, stay as they are. */
export function* pickFields(batches: Batches, { fields, each }: Selection, warnings = new Warnings()): Generator<Row[]> {
  function pick(item: unknown, path: string): unknown {
    const value = valueAt(item, splitPath(path));
    warnings.addField(path, value !== undefined);
    return value ?? null;
  }

  function toRows(result: Result): Row[] {
    if (isFailure(result.outcome)) return [result];
    const json = parseBody(result);
    const items = each === undefined ? [json] : valueAt(json, splitPath(each));
    if (json === undefined || !Array.isArray(items)) {
      warnings.addUnexpected(result, json === undefined ? 'are not JSON' : `have no array "${each}"`);
      return [result];
    }
    const body = result.body.subarray(0, 0);
    return items.map((item) => ({ ...result, body, fields: Object.fromEntries(fields.map((path) => [path, pick(item, path)])) }));
  }

  for (const batch of batches) {
    yield batch.flatMap((result) => {
      const rows = toRows(result);
      warnings.addRows(result, rows.length);
      return rows;
    });
  }
}

/** A dot after a backslash is always a part of its key. */
function splitPath(path: string): string[] {
  const parts = path.split(/(?<!\\)\./).filter(Boolean);
  return parts.map((part) => part.replaceAll('\\.', '.'));
}

/** `a.b` is the key `b` in `a`, or else the key `a.b`. Returns undefined if neither exists. */
function valueAt(json: unknown, parts: readonly string[]): unknown {
  if (parts.length === 0) return json;
  const object = Object(json);
  for (let count = 1; count <= parts.length; count++) {
    const key = parts.slice(0, count).join('.');
    if (!Object.hasOwn(object, key)) continue;
    const value = valueAt(object[key], parts.slice(count));
    if (value !== undefined) return value;
  }
  return undefined;
}

/** An integer that a number would round, such as a long ID, becomes text. */
function parseBody(result: Result): unknown {
  const keepDigits = (_: string, value: unknown, context?: { source: string }) =>
    Number.isInteger(value) && !Number.isSafeInteger(value) ? context!.source : value;
  try {
    return JSON.parse(bodyText(result) ?? '', keepDigits);
  } catch {
    return undefined;
  }
}
