// How often findings of a live trace are requested.

import { expect, it } from 'vitest';
import { createCostEstimate, pauseAfterAnalysis } from '../../../src/protocol/analysisPause.ts';

it('analyzes a live trace for at most a tenth of the time, but at least once a minute', () => {
  expect([1, 100, 10_000].map(pauseAfterAnalysis)).toEqual([400, 1000, 60_000]);
});

it('one slow round does not delay the next, but two in a row do', () => {
  expect([900, 5, 700, 800].map(createCostEstimate())).toEqual([0, 5, 5, 700]);
});
