// Runs the test files that depend on the version of Node.js on the supported versions that `npm test` leaves out.

import { findTestFiles, runSuites } from './runSuites.ts';
import type { SoakResult } from './soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  yield await runSuites(findTestFiles(/\bnodes\b.* from '.*\/support\/nodes\.ts'/), { TEST_OTHER_NODES: 'true' });
}
