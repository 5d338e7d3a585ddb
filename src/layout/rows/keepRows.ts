// Removes the rows that a filter hides from a row list.

import type { LaneIndex } from '../../model/trace/indexes.ts';
import type { Row } from '../geometry.ts';
import type { RowLayout } from './rowLayout.ts';

/** Keeps the rows that show `lanes` or are pinned, their ancestors and headings, and all threads. O(rows + lanes). */
export function keepRows(layout: RowLayout, lanes: ReadonlySet<LaneIndex>): RowLayout {
  const kept = chooseRows(
    layout.rows,
    new Set(Array.from(lanes, (lane) => layout.rows[layout.rowOfLane[lane]]?.key).concat(layout.options.pinned)),
  );
  const newIndexes = new Map(kept.map((row, at) => [row, at]));
  const rows: Row[] = [];
  let y = 0;
  for (const row of kept) {
    rows.push({ ...layout.rows[row], y });
    y += layout.rows[row].height;
  }
  return {
    ...layout,
    rows,
    contents: kept.map((row) => layout.contents[row]),
    rowOfLane: layout.rowOfLane.map((row) => newIndexes.get(row) ?? -1),
  };
}

function chooseRows(rows: readonly Row[], keys: ReadonlySet<number>): number[] {
  const kept: number[] = [];
  let levelBelow = -1;
  for (let row = rows.length - 1; row >= 0; row--) {
    const { kind, key, rowInGroup } = rows[row];
    const level = kind === 'heading' ? -1 : rows[row].level;
    if (level >= levelBelow && !keys.has(key) && kind !== 'thread') continue;
    kept.push(row);
    if (rowInGroup === 0) levelBelow = level;
  }
  return kept.reverse();
}
