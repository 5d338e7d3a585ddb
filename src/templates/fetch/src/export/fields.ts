// Replaces JSON bodies with the fields that an export keeps. A path looks like `total.cents` or `tags.0`, and `.` is the whole value.

import { bodyText } from '../features/charsets.ts';
import { isFailure, type Result } from '../outcomes.ts';
import type { Batches, Row } from './records.ts';

export interface Selection {
  readonly fields: readonly string[];
  /** The path of an array. Each of its items becomes a row, and the paths of the fields start there. */
  readonly each?: string | undefined;
}

/** A missing field is null. A failure, and a body that is not JSON or lacks the array, stay as they are. */
export function* pickFields(batches: Batches, { fields, each }: Selection): Generator<Row[]> {
  function toRows(result: Result): Row[] {
    const json = isFailure(result.outcome) ? undefined : parseBody(result);
    const items = each === undefined ? [json] : valueAt(json, each);
    if (json === undefined || !Array.isArray(items)) return [result];
    const body = result.body.subarray(0, 0);
    return items.map((item) => ({ ...result, body, fields: Object.fromEntries(fields.map((path) => [path, valueAt(item, path)])) }));
  }
  for (const batch of batches) yield batch.flatMap(toRows);
}

function valueAt(json: unknown, path: string): unknown {
  const keys = path.split('.').filter(Boolean);
  return keys.reduce((value, key) => (Object.hasOwn(Object(value), key) ? Object(value)[key] : null), json);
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
