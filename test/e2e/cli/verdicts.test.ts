// Exit code 0 means that something was checked, and was fine: in `check`, the library and a search.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readTrace } from '../../../src/cli/library/readTrace.ts';
import { storedPathOf } from '../../support/storedRuleTraces.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { writeFiles } from '../projects/project.ts';
import { launchHere } from '../support/launchHere.ts';
import { runCliHere } from '../support/runCliHere.ts';

/** With `--fail-on` at its default, at `warning` and at `never`. */
async function exitCodesOf(path: string): Promise<readonly number[]> {
  const codes = [];
  for (const options of [[], ['--fail-on=warning'], ['--fail-on=never']])
    codes.push((await runCliHere(makeFolder(), 'check', path, ...options)).code);
  return codes;
}

async function record(files: Record<string, string>, ...args: string[]): Promise<{ readonly path: string; readonly stderr: string }> {
  const cwd = writeFiles(makeFolder(), files);
  const { stderr } = await runCliHere(cwd, 'run', '--out=a.ctrace', ...args);
  return { path: join(cwd, 'a.ctrace'), stderr };
}

async function expectHeadline(path: string, verdict: string, headline: RegExp): Promise<void> {
  const check = async (...options: string[]): Promise<string> => (await runCliHere(makeFolder(), 'check', path, ...options)).stdout;
  expect(JSON.parse(await check('--json'))).toMatchObject({ verdict, headline: expect.stringMatching(headline) });
  expect(readTrace(path).verdict()).toBe(verdict);
  for (const text of [await check(), await check('--markdown')]) {
    expect(text).toMatch(headline);
    expect(text).not.toContain('No findings');
  }
}

it('a lost update fails a check, and a warning only with --fail-on warning', async () => {
  expect(await exitCodesOf(storedPathOf('read-await-write/lostUpdates.ts'))).toEqual([1, 1, 0]);
  expect(await exitCodesOf(storedPathOf('overlapping-writes/example.ts'))).toEqual([0, 1, 0]);
  expect(await runCliHere(makeFolder(), 'check', 'a.ctrace', '--fail-on=all')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('warning, error or never'),
  });
});

it('a run without records has not been checked', async () => {
  const { path } = await record({}, '--', process.execPath, '--version');
  expect(await exitCodesOf(path)).toEqual([2, 2, 0]);
  await expectHeadline(path, 'nothing checked', /^Not checked for problems, because nothing was recorded/m);
});

it('a run is incomplete if the tracer could not record a part of the code', async () => {
  const source = "await import('data:text/javascript,async () => {}');";
  const { path, stderr } = await record({ 'app.mjs': source }, 'app.mjs');
  expect(stderr.trim()).toMatch(/^Incomplete/);
  expect(await exitCodesOf(path)).toEqual([4, 4, 0]);
  await expectHeadline(path, 'incomplete', /^Incomplete/m);
});

const tests = { 'one.test.mjs': "import { test } from 'node:test'; test('checkout', () => {});" };
const withTypo = ['--', process.execPath, '--test', '--test-reporter=dot', '--test-name-pattern=chekout', 'one.test.mjs'];

it('a run whose filter matches no test has not been checked', async () => {
  const { path } = await record(tests, ...withTypo);
  await expectHeadline(path, 'nothing checked', /^No test ran/m);
});

it('a run of node --test without files has not been checked, but one with a plain script has', async () => {
  const runner = ['--', process.execPath, '--test', '--test-reporter=dot'];
  await expectHeadline((await record({}, ...runner)).path, 'nothing checked', /^No test ran/m);
  for (const isolation of [[], ['--test-isolation=none']]) {
    const { path } = await record({ 'plain.test.mjs': 'await 1;' }, ...runner, ...isolation);
    expect(readTrace(path).verdict()).toBe('passed');
  }
});

it('the runner of a package that finds no test file has not been checked, and --include is not advised', async () => {
  const files = { 'node_modules/vitest/vitest.mjs': '' };
  const { path, stderr } = await record(files, '--', process.execPath, 'node_modules/vitest/vitest.mjs');
  await expectHeadline(path, 'nothing checked', /^No test ran/m);
  expect(stderr + (await runCliHere(makeFolder(), 'check', path, '--json')).stdout).not.toContain('--include');
});

it('a check that is incomplete because of code coverage says so first, and --include is not advised', async () => {
  const { path, stderr } = await record({ 'app.mjs': 'await 1;' }, '--', process.execPath, '--experimental-test-coverage', 'app.mjs');
  await expectHeadline(path, 'incomplete', /^Incomplete: .*code coverage.*without coverage/ms);
  expect(stderr + (await runCliHere(makeFolder(), 'check', path, '--json')).stdout).not.toContain('--include');
});

it('a search whose filter matches no test exits with 2', async () => {
  const { code, stdout, stderr } = await launchHere(makeFolder(tests), ['explore', ...withTypo]);
  expect({ code, stdout, stderr }).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining('no test ran') });
});
