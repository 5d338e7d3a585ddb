// The budget of the probes of one site.

import { expect, it } from 'vitest';
import { SiteBudgets } from '../../../src/tracer/base/siteBudgets.ts';

it('each site has its rate in every second, and what it leaves unused refills its reserve', () => {
  const clock = { time: 1 };
  const budgets = new SiteBudgets(clock, 2, 'accesses', 3);
  const granted = (site) => Array.from({ length: 10 }, () => budgets.take(site)).filter(Boolean).length;
  expect(granted(1)).toBe(5);
  clock.time += 1.1e9;
  expect([granted(1), granted(2)]).toEqual([2, 5]);
  clock.time += 60e9;
  expect(granted(1)).toBe(5);
});
