// Runs the tests that trace programs on all supported Node versions. `npm test` runs most of them on one version only.

import { runSuites } from './runSuites.ts';
import type { SoakResult } from './soak.ts';

const suites = ['unit/tracer', 'unit/transform', 'unit/host', 'e2e'];

export async function* soak(): AsyncGenerator<SoakResult, void> {
  yield await runSuites(suites, { TEST_ALL_NODES: 'true' });
}
