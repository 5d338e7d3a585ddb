// Runs tests of both tiers with other settings, and with a random seed.

import { randomInt } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type SoakResult, watchRun } from './soak.ts';

const tests = join(import.meta.dirname, '..');

/** Paths below `test/` of the test files whose source matches. */
export function findTestFiles(source: RegExp): readonly string[] {
  return globSync('**/*.test.ts', { cwd: tests, exclude: ['programs', 'fixtures', 'packages'] })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => source.test(readFileSync(join(tests, path), 'utf8')));
}

/** `suites`: paths below `test/`. `env` is added to the environment. The text starts with the seed, which TEST_SEED can choose. */
export async function runSuites(suites: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<SoakResult> {
  const seed = process.env.TEST_SEED ?? String(randomInt(2 ** 31));
  const { code, stdout } = await watchRun(process.execPath, ['scripts/test.mjs', ...suites], undefined, { ...env, TEST_SEED: seed });
  const summary = stdout.split('\n');
  return { text: [`TEST_SEED=${seed}`, ...summary].join('\n  ').trim(), hasPassed: code === 0 };
}
