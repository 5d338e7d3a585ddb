// Columns of integers in the smallest type that holds them.

import { expect, it } from 'vitest';
import { narrowColumn } from '../../../src/model/columns/narrowColumn.ts';

it.each([
  [0, 255, 1],
  [0, 256, 2],
  [0, 65_535, 2],
  [0, 65_536, 4],
  [-128, 127, 1],
  [-1, 128, 2],
  [-129, 0, 2],
  [-32_768, 32_767, 2],
  [-1, 32_768, 4],
  [-32_769, 0, 4],
])('a column from %i to %i keeps its values in %i bytes each', (least, most, bytes) => {
  const column = narrowColumn(Int32Array.of(most, least));
  expect([[...column], column.BYTES_PER_ELEMENT]).toEqual([[most, least], bytes]);
});
