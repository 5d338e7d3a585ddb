// The limit on recorded requests.

import { expect, it } from 'vitest';
import { createRequestBudget } from '../../../src/tracer/requests/requestBudget.ts';

it('records a burst of 10,000 requests, then 100 per second, and says so once', () => {
  const notes: string[] = [];
  const mayRecord = createRequestBudget((text) => notes.push(text));
  const countAt = (nowNs: number): number => Array.from({ length: 20_000 }).filter(() => mayRecord(nowNs)).length;
  expect([countAt(5e9), countAt(6e9), notes.length]).toEqual([10_000, 100, 1]);
});
