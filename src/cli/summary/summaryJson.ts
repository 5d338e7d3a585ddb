// Prints the summary of `info --json` and `run --json`, with its deprecated fields beside the current ones.

import { deprecatedNames, withDeprecatedFields } from '../../model/deprecatedNames.ts';
import { printableJson } from '../terminal/printable.ts';

/** One line, without its line break. */
export function summaryJson(fields: object): string {
  return printableJson(addDeprecatedFields(fields, ''));
}

function addDeprecatedFields(value: unknown, path: string): unknown {
  if (Array.isArray(value)) return value.map((item) => addDeprecatedFields(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(withDeprecatedFields(value, deprecatedNames.summaryFields[path] ?? {}));
  return Object.fromEntries(fields.map(([name, field]) => [name, addDeprecatedFields(field, path === '' ? name : `${path}.${name}`)]));
}
