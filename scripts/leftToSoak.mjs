// Counts the tests that only `npm run soak -- thorough` runs, by listing the tests of the files that have variants.

import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { reportOf } from './testReports.mjs';

const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));

/** `suite` must have run with `env`. A test that only has a larger input in the soak is not counted. */
export async function countLeftToSoak(suite, env) {
  if (env.TEST_THOROUGH === 'true' || !existsSync(reportOf(suite))) return 0;
  const files = readJson(reportOf(suite)).testResults.filter(
    ({ name, assertionResults }) => assertionResults.length > 0 && readFileSync(name, 'utf8').includes("/support/thorough.ts'"),
  );
  if (files.length === 0) return 0;
  const list = reportOf(`${suite}.thorough`);
  const args = [
    'list',
    ...files.map(({ name }) => name),
    '--dir',
    `test/${suite}`,
    `--json=${list}`,
    '--no-static-parse',
    '--maxWorkers=1',
  ];
  await promisify(execFile)(process.execPath, ['node_modules/vitest/vitest.mjs', ...args], { env: { ...env, TEST_THOROUGH: 'true' } });
  const listed = Map.groupBy(readJson(list), ({ file }) => file);
  return files.reduce((sum, { name, assertionResults }) => sum + Math.max(0, (listed.get(name)?.length ?? 0) - assertionResults.length), 0);
}
