// Generates a regression test for each test runner, and checks that it fails until the race is fixed.

import { checkRegressionTest, type FlakyProject } from '../../support/runners/checkRegressionTest.ts';
import { ensureRunners } from '../../support/runners/packages.ts';
import { attempt, type SoakResult } from '../soak.ts';

const required = "const store = require('store');";
const imported = "import store from 'store';";

const projects: Readonly<Record<string, FlakyProject>> = {
  // With `spec`, the explored command loads the regression test too.
  Mocha: { name: 'store.js', header: required, manifest: { scripts: { test: 'mocha' }, mocha: { spec: 'test' } } },
  'node:test': { name: 'store.test.ts', header: `import { it } from 'node:test'; ${imported}`, manifest: { type: 'module' } },
  Vitest: { name: 'store.test.ts', header: `import { it } from 'vitest'; ${imported}`, manifest: {} },
  Jest: { name: 'store.spec.js', header: required, manifest: { scripts: { test: 'jest' } } },
};

export async function* soak(): AsyncGenerator<SoakResult> {
  const packages = ensureRunners('current');
  for (const [name, project] of Object.entries(projects)) yield await attempt(name, () => checkRegressionTest({ ...project, packages }));
}
