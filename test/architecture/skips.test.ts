// The list in test/skips.md has what macOS and Windows need, and no stale entry.

import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { entries, isPath, isPathLeftOut, isTestLeftOut, maySkip } from '../../scripts/testing/skips.mjs';
import { valueOrNull } from '../../src/host/valueOrNull.ts';
import { declaredTests } from './declaredTests.ts';

const root = join(import.meta.dirname, '../..');
const files = globSync('**/*.test.ts', { cwd: join(root, 'test'), exclude: ['programs', 'fixtures', 'packages'] }).map((path) => ({
  path: path.replaceAll('\\', '/'),
  source: readFileSync(join(root, 'test', path), 'utf8'),
}));
const names: readonly string[] = entries.map(({ name }) => name);

/** A condition that needs more than the name of the platform may be false. */
function unlistedSkips(source: string, platform: string): readonly string[] {
  const holds = (condition: string): unknown => valueOrNull(() => runInNewContext(condition, { process: { platform } }));
  return declaredTests(source)
    .filter(({ fullName, conditions }) => !conditions.every(holds) && !maySkip(fullName, platform))
    .map(({ fullName }) => fullName);
}

it.each(['darwin', 'win32'])('each test that may not run on %s is listed for that platform', (platform) => {
  const conditional = files.filter(({ path, source }) => /runIf|skipIf|process\.platform/.test(source) && !isPathLeftOut(path, platform));
  expect(conditional.flatMap(({ path, source }) => unlistedSkips(source, platform).map((name) => `${path}: ${name}`))).toEqual([]);
});

it('each form of a condition is found', () => {
  const source = `describe.runIf(process.platform === 'linux')('a', () => it('b', run));
    it.skipIf(process.platform === 'win32').each(cases)('c', run);
    it.runIf(hasTool())('d', run);
    if (process.platform !== 'win32') it('e', run);
    it('f', run);`;
  expect(unlistedSkips(source, 'darwin')).toEqual(['a b', 'd']);
  expect(unlistedSkips(source, 'win32')).toEqual(['a b', 'c', 'd', 'e']);
});

it('each test that simulates a cluster is left out on Windows', () => {
  const simulates = /\b(?:withSession|simulate)\(|'--faults\b/;
  const live = files.filter(({ path, source }) => /^(?:e2e|ui|integration)\//.test(path) && simulates.test(source));
  const tests = live.filter(({ path }) => !isPathLeftOut(path, 'win32')).flatMap(({ source }) => declaredTests(source));
  const simulating = tests.filter(({ body }) => simulates.test(body)).map(({ fullName }) => fullName);
  expect(simulating).not.toEqual([]);
  expect(simulating.filter((fullName) => !isTestLeftOut(fullName, 'win32'))).toEqual([]);
});

it('each listed path has a test file', () => {
  expect(names.filter(isPath).filter((start) => !files.some(({ path }) => path.startsWith(start)))).toEqual([]);
});

// The titles of tables are known only when their files are loaded, which takes long.
it('each listed name matches a test @variant', () => {
  const folders = [
    'test/e2e/',
    'test/unit/',
    'test/integration/programs/',
    'test/integration/packages/tutorials',
    'test/integration/templates/',
  ];
  const args = ['node_modules/vitest/vitest.mjs', 'list', '--no-static-parse', '--maxWorkers=1', ...folders];
  const listWith = (variables: NodeJS.ProcessEnv): string =>
    execFileSync(process.execPath, args, { cwd: root, env: { ...process.env, ...variables }, encoding: 'utf8', maxBuffer: 1e8 });
  const loaded = listWith({ TEST_THOROUGH: 'true', TEST_OWN_SUITES: 'true' }).replaceAll(/^\[\S+\] \S+ > |(?<= )> /gm, '');
  // That list lacks the tests that are skipped on this machine.
  const declared = files.flatMap(({ source }) => declaredTests(source).map(({ fullName }) => fullName));
  const known = [loaded, ...declared].join('\n');
  expect(names.filter((name) => !isPath(name) && !known.includes(name))).toEqual([]);
});
