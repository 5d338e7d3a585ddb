// The verdict of the comparison with a release.

import { expect, it } from 'vitest';
import { compareRounds } from '../../bench/compareRounds.ts';

const isWorse = (...builds: readonly number[][]): boolean =>
  compareRounds(
    'moving',
    builds.map((rounds) => rounds.map((frame) => ({ frame }))),
  )[0].isWorse;

it('a figure is worse only if it is in every round, by more than its rounding', () => {
  expect(isWorse([20, 40], [17, 33])).toBe(true);
  expect(isWorse([90, 30], [17, 33])).toBe(false);
  expect(isWorse([16.8, 33.4], [16.7, 33.3])).toBe(false);
});

it('a figure that was not measured is an error', () => {
  expect(() => isWorse([Number.NaN], [17])).toThrow('"moving: frame" was not measured');
});
