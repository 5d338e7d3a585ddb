// Filters and groups lists of indexes. With millions of them, arrays would leave several times their size as garbage.

import { entryOf } from '../entryOf.ts';
import { IntegerColumn } from './integerColumn.ts';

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

/** A counting sort of `count` rows. Returns a function that gives the rows of a bucket, in order. O(rows + buckets). */
export function sortIntoBuckets(count: number, buckets: number, bucketOf: (row: number) => number): (bucket: number) => Uint32Array {
  const starts = new Uint32Array(buckets + 1);
  for (let row = 0; row < count; row++) starts[bucketOf(row) + 1]!++;
  for (let bucket = 1; bucket <= buckets; bucket++) starts[bucket]! += starts[bucket - 1]!;
  const next = starts.slice();
  const rows = new Uint32Array(count);
  for (let row = 0; row < count; row++) rows[next[bucketOf(row)]!++] = row;
  return (bucket) => (starts[bucket] === starts[bucket + 1] ? noRows : rows.subarray(starts[bucket], starts[bucket + 1]));
}
