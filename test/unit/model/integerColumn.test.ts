// A growable list of integers.

import { expect, it } from 'vitest';
import { IntegerColumn } from '../../../src/model/columns/integerColumn.ts';

it.each([0, 3, 65_536, 70_000, 131_072])('a list that starts with %i zeros keeps its values across pages', (zeros) => {
  const column = new IntegerColumn(zeros);
  while (column.length < 200_000) column.push(column.length);
  const values = column.drain();
  expect([values.length, values.findIndex((value, at) => value !== (at < zeros ? 0 : at)), column.length]).toEqual([200_000, -1, 0]);
});
