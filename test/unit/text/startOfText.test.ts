// Shortened labels.

import { expect, it } from 'vitest';
import { startOfText } from '../../../src/text/startOfText.ts';

it.for([
  ['total = 150', 9, 'total = '],
  ['total = 150, more', 11, 'total = 150'],
  ['took 1,024.5 ms', 6, 'took '],
  ['took 1,024.5 ms', 11, 'took '],
  ['took 46.6 ms', 9, 'took '],
  ['took 46.6 ms', 11, 'took '],
  ['balance', 4, 'bala'],
] as const)('"%s", cut at %d, has no part of a number', ([text, length, start]) => {
  expect(startOfText(text, length)).toBe(start);
});
