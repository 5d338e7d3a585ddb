// Keeps pinned rows on screen: they scroll with the others until they reach the top or bottom edge.

import type { Row, Tile } from '../../src/layout/geometry.ts';
import { findPinnedRows } from '../../src/layout/rows/pinnedRows.ts';
import type { CssPixels } from '../../src/model/units.ts';
import type { Scale } from './scale.ts';

/** See {@link Scale.stuck}. */
export function stickRows(rows: readonly Row[], keys: readonly number[], scrollTop: CssPixels, height: CssPixels): Scale['stuck'] {
  const pinned = findPinnedRows(rows, keys).flatMap(({ firstRow, endRow }) =>
    Array.from({ length: endRow - firstRow }, (_, at) => firstRow + at),
  );
  const stuck = new Map<number, CssPixels>();
  const free = height - pinned.reduce((sum, row) => sum + rows[row].height, 0);
  let above = 0;
  for (const row of pinned) {
    const y = rows[row].y - scrollTop;
    if (y < above || y > above + free) stuck.set(row, y < above ? above : above + free);
    above += rows[row].height;
  }
  // Rows that fill the screen would make all others unreachable.
  return stuck.size > 0 && free > height / 4 ? stuck : undefined;
}

export function tileOfRow(tile: Tile, row: number): Tile {
  return tile.pinned?.find(({ request }) => row >= request.firstRow && row < request.endRow) ?? tile;
}
