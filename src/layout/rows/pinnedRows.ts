// Finds the rows that the user has pinned.

import type { Row, TileRequest } from '../geometry.ts';

export type RowRange = Pick<TileRequest, 'firstRow' | 'endRow'>;

/** The row after the last track that shares the label of a row. */
export function endOfTracks(rows: readonly Row[], row: number): number {
  let end = row + 1;
  while (rows[end]?.rowInGroup > 0 && rows[end].task < 0) end++;
  return end;
}

/** Each with its tracks, from top to bottom. O(keys × rows). */
export function findPinnedRows(rows: readonly Row[], keys: readonly number[]): readonly RowRange[] {
  const firsts = keys.map((key) => rows.findIndex((row) => row.key === key)).filter((row) => row >= 0);
  return firsts.sort((a, b) => a - b).map((firstRow) => ({ firstRow, endRow: endOfTracks(rows, firstRow) }));
}
