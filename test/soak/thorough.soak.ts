// Runs the test files that have larger inputs or more tests than `npm test` has time for.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runSuites } from './runSuites.ts';
import type { SoakResult } from './soak.ts';

const tests = join(import.meta.dirname, '..');

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const files = readdirSync(tests, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.test.ts') && readFileSync(join(tests, path), 'utf8').includes('/support/thorough.ts'))
    .map((path) => path.replaceAll('\\', '/'));
  yield await runSuites(files, { TEST_THOROUGH: 'true' });
}
