// The verdict of the comparison with a release.

import { expect, it } from 'vitest';
import { compareRounds } from '../../bench/compareRounds.ts';

const verdictOf = (...builds: readonly number[][]): string | null =>
  compareRounds(
    'moving',
    builds.map((rounds) => rounds.map((frame) => ({ frame }))),
  )[0].verdict;

it('a figure is worse only if it is in every round, by more than its rounding', () => {
  expect(verdictOf([20, 40], [17, 33])).toBe('worse');
  expect(verdictOf([90, 30], [17, 33])).toBeNull();
  expect(verdictOf([16.8, 33.4], [16.7, 33.3])).toBeNull();
});

it('one noisy round does not clear a figure', () => {
  expect(verdictOf([20, 20, 20, 20], [10, 10, 30, 10])).toBe('inconclusive');
});

it('a figure that was not measured is an error', () => {
  expect(() => verdictOf([Number.NaN], [17])).toThrow('"moving: frame" was not measured');
});
