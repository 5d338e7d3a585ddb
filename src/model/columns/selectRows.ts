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
