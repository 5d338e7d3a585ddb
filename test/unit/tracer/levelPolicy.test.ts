// When a thread changes from `full` to `watch`, and how often it takes a closer look by itself.

import { expect, it } from 'vitest';
import { type Detail, LevelPolicy } from '../../../src/tracer/features/watch/levelPolicy.ts';

const second = 1e9;

/** The detail at the end of each second, for these numbers of records per second. */
function detailsOf(rates: readonly number[], runsTests = false): readonly Detail[] {
  const policy = new LevelPolicy('auto', 0);
  let records = 0;
  return rates.map((rate, at) => {
    records += rate;
    return policy.detailAt((at + 1) * second, records, runsTests);
  });
}

const seconds = (count: number, rate: number): readonly number[] => Array(count).fill(rate);

it('a busy thread has full detail for its first five seconds, and then stays at watch', () => {
  expect(detailsOf([...seconds(5, 1e6), 0])).toEqual(['full', 'full', 'full', 'full', 'watch', 'watch']);
});

it.each([
  ['is quiet for a long time', seconds(1000, 90_000), false],
  ['is busy only at its start', [...seconds(4, 5e6), ...seconds(30, 100)], false],
  ['has one short burst', [...seconds(10, 100), 1e6, 0], false],
  ['runs tests', seconds(30, 1e6), true],
])('a thread that %s keeps full detail', (_what, rates, runsTests) => {
  expect(new Set(detailsOf(rates, runsTests))).toEqual(new Set(['full']));
});

it('constant errors get a closer look for a twentieth of the time', () => {
  const policy = new LevelPolicy('watch', 0);
  let looks = 0;
  for (let tenth = 1; tenth <= 10_000; tenth++) {
    policy.lookCloser('error', (tenth * second) / 10);
    if (policy.detailAt((tenth * second) / 10, 0, false) === 'error') looks++;
  }
  expect(looks / 10_000).toBeCloseTo(0.05, 2);
});

it('a look on demand needs no budget', () => {
  const policy = new LevelPolicy('watch', 0);
  policy.demandedUntilNs = 100 * second;
  expect([99, 100].map((at) => policy.detailAt(at * second, 0, false))).toEqual(['on demand', 'watch']);
});
