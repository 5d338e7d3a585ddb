// The limit on recorded requests.

import { expect, it } from 'vitest';
import { RequestBudget } from '../../../src/tracer/features/requests/requestBudget.ts';

const countAt = (budget: RequestBudget, nowNs: number, isSparing?: boolean): number =>
  Array.from({ length: 20_000 }).filter(() => budget.take(nowNs, isSparing)).length;

it('records a burst of 10,000 requests, then 100 per second, and says so again after some seconds', () => {
  let notes = 0;
  const budget = new RequestBudget(() => notes++);
  expect([countAt(budget, 5e9), countAt(budget, 6e9), countAt(budget, 1000e9), notes]).toEqual([10_000, 100, 10_000, 2]);
});

it.each([
  [50, 50],
  [500, 10],
  [20_000, 10],
])('at level watch, after the burst, a load of %d requests per second leaves %d with records', (load, expected) => {
  const budget = new RequestBudget(() => {});
  countAt(budget, 5e9);
  const takenFrom = (fromNs: number) => Array.from({ length: load }).filter((_, at) => budget.take(fromNs + (at * 1e9) / load, true));
  for (const fromNs of [5e9, 6e9]) takenFrom(fromNs);
  expect(takenFrom(7e9)).toHaveLength(expected);
});

it('records a burst of 1,000 requests at level watch', () => {
  expect(countAt(new RequestBudget(() => {}), 5e9, true)).toBe(1000);
});
