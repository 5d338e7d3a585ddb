// Compares a passing and a failing run of each kind of flaky test, under two test runners.

import { flakyTests, rankOfCause } from '../support/flakyTests.ts';
import { attempt, type SoakResult } from './soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  for (const runner of ['node:test', 'Vitest'] as const) {
    for (const file of flakyTests)
      yield attempt(`${runner}, ${file}`, async () => `the cause is difference ${await rankOfCause(file, runner)}`);
  }
}
