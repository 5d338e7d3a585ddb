// Distributions of durations and their percentiles.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { distributionOf, percentiles } from '../../../src/viewmodel/statistics/distribution.ts';

/** Durations with many equal values, as clocks return them. */
const durations = fc.array(fc.oneof(fc.nat(5), fc.nat(1e9), fc.double({ min: 0, max: 1e12, noNaN: true })), {
  maxLength: 300,
});

it('property: distributionOf returns the nearest-rank percentiles and counts each duration in its bucket', async () => {
  await fc.assert(
    fc.property(durations, (given) => {
      const sorted = given.toSorted((a, b) => a - b);
      const rank = (part: number): number => sorted[Math.max(0, Math.ceil(part * sorted.length) - 1)] ?? Number.NaN;
      const found = distributionOf(Float64Array.from(given), (index) => ({ kind: 'wait', index }));
      expect(found).toMatchObject({ medianNs: rank(0.5), p99Ns: rank(0.99), maxNs: rank(1) });
      expect(found.buckets.reduce((sum, { count }) => sum + count, 0)).toBe(sorted.length);
      for (const { fromNs, toNs, count, longest } of found.buckets) {
        const inside = sorted.filter((ns) => ns >= fromNs && ns < toNs);
        expect([count, given[longest?.index ?? -1]]).toEqual([inside.length, inside.at(-1)]);
      }
    }),
    { numRuns: 500 },
  );
});

it('finds the percentiles of rising durations with a short last one in linear time', () => {
  const count = 2000;
  const durations = Float64Array.from({ length: count }, (_, at) => (at + 1) % count);
  let reads = 0;
  const counted = new Proxy(durations, {
    get(target, key) {
      reads++;
      return Reflect.get(target, key);
    },
    set: (target, key, value) => Reflect.set(target, key, value),
  });
  expect(percentiles(counted, [0, 0.5, 0.99, 1])).toEqual([0, 999, 1979, 1999]);
  expect(reads).toBeLessThan(100 * count);
});
