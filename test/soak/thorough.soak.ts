// Runs the test files that have larger inputs or more tests than `npm test` has time for, and those with random data, on a new seed.

import { findTestFiles, runSuites } from './runSuites.ts';
import type { SoakResult } from './soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  yield await runSuites(findTestFiles(/'fast-check'|\/support\/(?:thorough|seed)\.ts'/), { TEST_THOROUGH: 'true' });
}
