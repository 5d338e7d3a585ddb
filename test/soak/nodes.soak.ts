// Runs the tests that trace programs on all supported Node versions. `npm test` runs most of them on one version only.

import { findTestFiles, runSuites } from './runSuites.ts';
import type { SoakResult } from './soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  yield await runSuites(findTestFiles(/\/support\/nodes\.ts'/), { TEST_ALL_NODES: 'true', TEST_THOROUGH: 'true' });
}
