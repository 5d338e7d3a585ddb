// Finds the functions and activities that have nothing in the visible time range, whose names are dimmed.

import type { Row, Tile } from '../../../src/layout/geometry.ts';
import { endOfTracks } from '../../../src/layout/rows/pinnedRows.ts';
import { type Scale, timeAt } from '../../draw/scale.ts';
import { runsInTime } from '../../draw/visibleRuns.ts';

/** Returns a test for rows with labels; null if the tile doesn't cover the time range. */
export function findEmptyRows(tile: Tile, scale: Scale): ((rows: readonly Row[], at: number) => boolean) | null {
  const { request, originNs } = tile;
  const toNs = timeAt(scale, scale.width);
  if (request.fromNs > scale.fromNs || request.toNs < toNs) return null;
  const [start, end] = [scale.fromNs - originNs, toNs - originNs];
  const isEmpty = new Uint8Array(scale.rows.length);
  for (const { request, slices, strips, waits, spans, charts } of [tile, ...(tile.pinned ?? [])]) {
    isEmpty.fill(1, request.firstRow, request.endRow);
    for (const bars of [slices, strips, waits]) for (const { first } of runsInTime(bars, originNs, scale)) isEmpty[bars.row[first]] = 0;
    for (let i = 0; i < spans.row.length; i++) if (spans.to[i] >= start && spans.from[i] <= end) isEmpty[spans.row[i]] = 0;
    for (const { row, from, count } of charts)
      if (count.some((value, i) => value > 0 && from[i + 1] >= start && from[i] <= end)) isEmpty[row] = 0;
  }
  return (rows, at) => {
    const { kind, collapsed, startsBlock } = rows[at];
    // These also stand for the functions below them.
    const canDim = kind === 'activity' || (kind === 'tasks' && !collapsed && !startsBlock);
    return canDim && !isEmpty.subarray(at, endOfTracks(rows, at)).includes(0);
  };
}
