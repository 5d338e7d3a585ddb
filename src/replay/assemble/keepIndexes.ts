// Keeps the indexes of rows in tables that are built again for each snapshot of a growing trace.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { indexes } from '../../model/columns/orderByTime.ts';

type PreviousIndex<Row> = (row: Row) => number | undefined;

const free = 0xffffffff;

/**
 * Orders `rows` so that each is at its previous index, if it had one. New rows take the free indexes, in their order. Only if rows have
 * disappeared can others move or replace them. O(rows).
 * @param previousIndexes - ways to recognize a row, the most reliable first
 */
export function keepRowIndexes(rows: Uint32Array, ...previousIndexes: readonly PreviousIndex<number>[]): Uint32Array {
  const { length } = rows;
  const placed = new Uint32Array(length).fill(free);
  const unplaced = rows.slice();
  let unplacedCount = length;
  for (const previousIndex of previousIndexes) {
    const tried = unplaced.subarray(0, unplacedCount);
    unplacedCount = 0;
    for (let at = 0; at < tried.length; at++) {
      const index = previousIndex(tried[at]) ?? length;
      if (index < length && placed[index] === free) placed[index] = tried[at];
      else unplaced[unplacedCount++] = tried[at];
    }
  }
  for (let index = 0, next = 0; index < length; index++) if (placed[index] === free) placed[index] = unplaced[next++];
  freeColumn(unplaced);
  return placed;
}

/** Like {@link keepRowIndexes}, for rows that are objects. */
export function keepIndexes<Row>(rows: readonly Row[], previousIndex: PreviousIndex<Row>): readonly Row[] {
  const order = keepRowIndexes(indexes(0, rows.length), (row) => previousIndex(rows[row]));
  return rows.map((_, index) => rows[order[index]]);
}
