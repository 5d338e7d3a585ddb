// Shrinking keeps exactly the delays that a failure needs.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Run } from '../../../src/explore/run.ts';
import { delaysOf, Shrinker } from '../../../src/explore/shrink.ts';
import type { Delays } from '../../../src/model/schedule/schedule.ts';

const thresholdMs = 7.5;

/** A program that fails if each of the needed steps is at least `thresholdMs` late. */
function runWith(delays: Delays, needed: readonly string[]): Run {
  const failure = needed.every((id) => (delays[id] ?? 0) >= thresholdMs) ? { error: 'late', signature: 'late' } : null;
  return {
    ended: failure ? 1 : 0,
    output: '',
    failure,
    schedule: { seed: 0, threads: [{ name: 'main', epochMs: 0, sites: {}, steps: [], delays }] },
  };
}

it('finds the needed delays among any number of others, and the threshold of the last one', async () => {
  const ids = fc.integer({ min: 3, max: 200 }).map((length) => Array.from({ length }, (_, index) => `site.${index}#0`));
  const cases = ids.chain((all) => fc.tuple(fc.constant(all), fc.subarray(all, { minLength: 1, maxLength: 3 })));
  await fc.assert(
    fc.property(cases, async ([all, needed]) => {
      const failing = runWith(Object.fromEntries(all.map((id) => [id, 100])), needed);
      const shrinker = new Shrinker(
        failing,
        runWith({}, needed),
        async ({ delays }) => runWith(delays.main ?? {}, needed),
        () => false,
      );
      await shrinker.shrink();
      expect(delaysOf(shrinker.changed.schedule).map(({ id }) => id)).toEqual(needed);
      const lastMs = [shrinker.changed, shrinker.unchanged].map(({ schedule }) => delaysOf(schedule).at(-1)?.ms);
      expect(lastMs).toEqual([expect.closeTo(thresholdMs, 2), expect.closeTo(thresholdMs, 2)]);
    }),
    { numRuns: 30 },
  );
});

it('with a real server, finds the threshold only to a millisecond', async () => {
  const withServer = (delays: Delays): Run => {
    const run = runWith(delays, ['site.1#0']);
    return { ...run, schedule: { ...run.schedule, usesRealServer: true } };
  };
  const shrinker = new Shrinker(
    withServer({ 'site.1#0': 100 }),
    withServer({}),
    async ({ delays }) => withServer(delays.main),
    () => false,
  );
  await shrinker.shrink();
  const [highMs, lowMs] = [shrinker.changed, shrinker.unchanged].map(({ schedule }) => delaysOf(schedule)[0].ms);
  expect(highMs - lowMs).toBeGreaterThan(0.4);
  expect(highMs - lowMs).toBeLessThanOrEqual(1);
});
