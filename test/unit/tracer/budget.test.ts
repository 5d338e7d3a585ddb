// The budget for costly work of the tracer.

import { expect, it } from 'vitest';
import { Budget } from '../../../src/tracer/base/budget.ts';

it('a budget allows its burst and the use of the current interval, and time refills it', () => {
  const budget = new Budget(5000, 1e6);
  const takeAll = (timeNs: number) => {
    let count = 0;
    while (count < 10_000 && budget.take(timeNs)) count++;
    return count;
  };
  expect([budget.hasRoom(0), takeAll(0), budget.hasRoom(0)]).toEqual([true, 5001, false]);
  expect(takeAll(1e9)).toBe(1000);
});
