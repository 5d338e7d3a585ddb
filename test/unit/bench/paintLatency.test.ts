// A view that stops painting must not look fast in a benchmark.

import { expect, it } from 'vitest';
import { latenciesOf, timeUntilSharp } from '../../bench/paintLatency.ts';

it('events after the last paint have waited for as long as the view was watched', () => {
  expect(latenciesOf([[1001, 1010]], 1004, 5000)).toEqual([9, 10, 3997, 3998]);
  expect(latenciesOf([], 1001, 5000)).toEqual([4000]);
});

it('a zoom that stays blurred is an error, also if an earlier one became sharp', async () => {
  const readPaints = async () => [{ startTime: 100, duration: 7 }];
  expect(await timeUntilSharp(readPaints, 100, 0)).toBe(7);
  await expect(timeUntilSharp(readPaints, 101, 0)).rejects.toThrow('a sharp zoom');
});
