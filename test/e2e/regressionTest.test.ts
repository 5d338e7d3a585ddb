// The generated regression test, with node:test. `npm run soak -- regressionTests` checks the other runners.

import { it } from 'vitest';
import { checkRegressionTest } from '../support/runners/checkRegressionTest.ts';

it('a generated regression test fails in another folder until the race is fixed', { timeout: 600_000 }, async () => {
  const header = "import { it } from 'node:test'; import store from 'store';";
  await checkRegressionTest({ name: 'store.test.ts', header, manifest: { type: 'module' } });
});
