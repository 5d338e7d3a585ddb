// Filters and groups lists of indexes. With millions of them, arrays would leave several times their size as garbage.

import { entryOf } from '../entryOf.ts';
import { IntegerColumn } from './integerColumn.ts';

/** What arrays and typed arrays have in common. `map` is missing, because that of a typed array turns each result into a number. */
export interface RowList<Row extends number> extends ArrayLike<Row>, Iterable<Row> {
  at(position: number): Row | undefined;
  indexOf(row: Row): number;
  find(test: (row: Row) => boolean): Row | undefined;
  findLast(test: (row: Row) => boolean): Row | undefined;
  some(test: (row: Row) => boolean): boolean;
  reduce(add: (sum: number, row: Row) => number, first: number): number;
  filter(test: (row: Row) => boolean): RowList<Row>;
  slice(from: number, to?: number): RowList<Row>;
}

export function filterRows(rows: ArrayLike<number>, isKept: (row: number) => boolean): Uint32Array {
  const kept = new IntegerColumn();
  for (let at = 0; at < rows.length; at++) if (isKept(rows[at]!)) kept.push(rows[at]!);
  return kept.drain();
}

/** Like `Map.groupBy`. */
export function groupRows<Key>(rows: ArrayLike<number>, keyOf: (row: number) => Key): Map<Key, Uint32Array> {
  const groups = new Map<Key, IntegerColumn>();
  const create = (): IntegerColumn => new IntegerColumn();
  for (let at = 0; at < rows.length; at++) entryOf(groups, keyOf(rows[at]!), create).push(rows[at]!);
  return new Map(Array.from(groups, ([key, group]) => [key, group.drain()]));
}

const noRows = new Uint32Array(0);

/**
 * A counting sort of `count` rows. Returns a function that gives the rows of a bucket, in order. O(rows + buckets).
 * @param bucketOf - −1 leaves a row out
 */
export function sortIntoBuckets(count: number, buckets: number, bucketOf: (row: number) => number): (bucket: number) => Uint32Array {
  const starts = new Uint32Array(buckets + 1);
  for (let row = 0; row < count; row++) starts[bucketOf(row) + 1]!++;
  starts[0] = 0;
  for (let bucket = 1; bucket <= buckets; bucket++) starts[bucket]! += starts[bucket - 1]!;
  const next = starts.slice();
  const rows = new Uint32Array(starts[buckets]!);
  for (let row = 0; row < count; row++) {
    const bucket = bucketOf(row);
    if (bucket >= 0) rows[next[bucket]!++] = row;
  }
  return (bucket) => (starts[bucket] === starts[bucket + 1] ? noRows : rows.subarray(starts[bucket], starts[bucket + 1]));
}
