// The limit on recorded requests.

import { expect, it } from 'vitest';
import { RequestBudget } from '../../../src/tracer/requests/requestBudget.ts';

const countAt = (budget: RequestBudget, nowNs: number, isThrottled?: boolean): number =>
  Array.from({ length: 20_000 }).filter(() => budget.take(nowNs, isThrottled)).length;

it('records a burst of 10,000 requests, then 100 per second, and says so again after some seconds', () => {
  let notes = 0;
  const budget = new RequestBudget(() => notes++);
  expect([countAt(budget, 5e9), countAt(budget, 6e9), countAt(budget, 1000e9), notes]).toEqual([10_000, 100, 10_000, 2]);
});

it('records 10 requests per second while the thread is throttled', () => {
  const budget = new RequestBudget(() => {});
  countAt(budget, 5e9);
  expect(countAt(budget, 6e9, true)).toBe(10);
});
