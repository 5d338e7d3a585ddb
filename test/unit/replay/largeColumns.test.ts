// Large tables free their columns when they grow, which must not affect their rows or earlier snapshots.

import { expect, it } from 'vitest';
import { minFreedRows } from '../../../src/model/columns/freeColumn.ts';
import { SliceRows } from '../../../src/replay/rows/runRows.ts';
import { viewColumns } from '../../../src/replay/rows/viewTables.ts';

function fillTo(rows: SliceRows, length: number): SliceRows {
  while (rows.length < length) rows.add(rows.length, 0, 0);
  return rows;
}

it('a large table that grows keeps its rows, and frees the old columns at once', () => {
  const rows = fillTo(new SliceRows(), minFreedRows);
  const old = rows.task;
  fillTo(rows, minFreedRows + 1);
  expect([old.length, rows.task[minFreedRows - 1], rows.task[minFreedRows]]).toEqual([0, minFreedRows - 1, minFreedRows]);
});

it('a snapshot of a large table keeps its rows when the table grows', () => {
  const rows = fillTo(new SliceRows(), minFreedRows);
  const snapshot = viewColumns(rows, 'task');
  fillTo(rows, minFreedRows + 1);
  expect(snapshot.task.at(-1)).toBe(minFreedRows - 1);
});
