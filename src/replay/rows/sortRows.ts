// Sorts the indexes of rows in typed arrays. `Array.prototype.sort` needs several copies on the heap, which stay there as garbage.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { empty } from './growableColumns.ts';

/** The indexes of `keys`, in ascending order of these. Stable. O(n log n), and O(n) if they are in order. */
export function sortRows(keys: Float64Array): Uint32Array {
  const { length } = keys;
  const rows = new Uint32Array(length);
  for (let row = 0; row < length; row++) rows[row] = row;
  let spare: Uint32Array | undefined;
  for (let width = 1; width < length; width *= 2) {
    for (let middle = width; middle < length; middle += 2 * width) {
      if (keys[rows[middle - 1]] <= keys[rows[middle]]) continue;
      spare ??= new Uint32Array(length);
      merge(keys, rows, spare, middle, width);
    }
  }
  if (spare !== undefined) freeColumn(spare);
  return rows;
}

/** Merges the `width` rows before `middle` with those after it. */
function merge(keys: Float64Array, rows: Uint32Array, spare: Uint32Array, middle: number, width: number): void {
  const [first, end] = [middle - width, Math.min(rows.length, middle + width)];
  for (let at = 0; at < width; at++) spare[at] = rows[first + at];
  for (let left = 0, right = middle, to = first; left < width; to++)
    rows[to] = right < end && keys[rows[right]] < keys[spare[left]] ? rows[right++] : spare[left++];
}

/** A counting sort of `count` rows. Returns a function that gives the rows of a bucket, in order. O(rows + buckets). */
export function sortIntoBuckets(count: number, buckets: number, bucketOf: (row: number) => number): (bucket: number) => Uint32Array {
  const starts = new Uint32Array(buckets + 1);
  for (let row = 0; row < count; row++) starts[bucketOf(row) + 1]++;
  for (let bucket = 1; bucket <= buckets; bucket++) starts[bucket] += starts[bucket - 1];
  const next = starts.slice();
  const rows = new Uint32Array(count);
  for (let row = 0; row < count; row++) rows[next[bucketOf(row)]++] = row;
  return (bucket) => (starts[bucket] === starts[bucket + 1] ? empty.uint32 : rows.subarray(starts[bucket], starts[bucket + 1]));
}
