// Runs the journeys through the real editor with a start that takes 40 s for each run.

import { runSuites } from './runSuites.ts';
import type { SoakResult } from './soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  yield await runSuites(['integration/journey'], { TEST_START_MS: '40000' });
}
