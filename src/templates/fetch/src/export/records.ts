// The fields of a result in an export.

import { bodyText } from '../features/charsets.ts';
import type { Result } from '../outcomes.ts';

export type Row = Result & { readonly fields?: Readonly<Record<string, unknown>> };

/** Tables read it twice, because their columns come first. */
export type Batches = Iterable<readonly Row[]>;

type Exported = ReturnType<typeof toRecord>;
type Flat = Omit<Exported, 'columns' | 'headers' | 'fields'> & Record<string, unknown>;

export const fixedColumns = ['line', 'url', 'outcome', 'status', 'error', 'redirectedTo', 'attempts', 'durationMs', 'contentType'];

export function toRecord({ page, next, bodyHash: _, ...result }: Row) {
  return (page ?? next) ? { ...result, page: page?.number ?? 1, pageUrl: page?.url ?? result.url } : result;
}

/** A body that is not text becomes `bodyBase64`. */
export function withText<Fields extends Pick<Result, 'body' | 'contentType'>>(record: Fields) {
  const [{ body, ...rest }, text] = [record, bodyText(record)];
  return text === undefined ? { ...rest, bodyBase64: body.toString('base64') } : { ...rest, body: text };
}

/** Kept columns, headers and fields get names such as `columns.id` and `headers.etag`. */
export function flatten({ columns = {}, headers = {}, fields = {}, ...record }: Exported): Flat {
  const toCell = (value: unknown) => (value === null || typeof value === 'string' ? value : JSON.stringify(value));
  const prefix = (start: string, values: object) => Object.entries(values).map(([name, value]) => [`${start}.${name}`, toCell(value)]);
  return { ...record, ...Object.fromEntries([...prefix('columns', columns), ...prefix('headers', headers), ...prefix('fields', fields)]) };
}

/** Returns the names of all columns but the body. */
export function findColumns(batches: Batches): string[] {
  const names = new Set(fixedColumns);
  for (const batch of batches) for (const result of batch) for (const name in flatten(toRecord(result))) names.add(name);
  names.delete('body');
  return [...names];
}
