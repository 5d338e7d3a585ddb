// `diff` on fresh runs of flaky tests.

import { expect, it } from 'vitest';
import { flakyTests, rankOfCause } from '../../support/flakyTests.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';

it.each(byEffort<readonly string[]>(['noisyCache.test.mjs'], flakyTests))(
  'diff names the cause of %s among the first three differences',
  async (file) => {
    for (const runner of ['node:test', ...onlyThorough('Vitest')] as const) expect(await rankOfCause(file, runner)).toBeLessThanOrEqual(3);
  },
);
