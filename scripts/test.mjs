// Runs the test suites, then prints the total on the last line: `N passed, N failed`.
//
// A test that did not run counts as failed, and so does a skipped test without a reason in test/skips.md.
// `npm test -- unit/tracer vscode/runs` runs only the test files whose paths start with test/unit/tracer or test/vscode/runs.
// With `--own-suites`, the suite `templates` runs the templates' own checks instead of the examples of the main ones.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { isPathLeftOut, leftOutPaths } from './skips.mjs';
import { readResults, reportOf } from './testReports.mjs';

/**
 * The suites of a row run in sequence, beside the other row. `templates` and `vscode` each leave a part of two cores idle, so they run
 * together. More at once takes longer, because a live timeline or a server costs CPU time for as long as its test lasts.
 */
const rows = [
  ['architecture', 'unit', 'templates', 'e2e'],
  ['vscode', 'ui'],
];
const suites = rows.flat();
/** Options of vitest, by suite. */
const optionsOf = {
  // Its tests wait for half of their time.
  e2e: ['--maxWorkers=4'],
  // The files share one window.
  vscode: ['--no-file-parallelism'],
};

/** What provide.mjs installs before the first test. */
const needsOf = {
  e2e: ['nodes', 'loaders', 'libraries', 'runners', 'redis', 'postgres'],
  templates: ['nodes', 'redis'],
  ui: ['chromium'],
  vscode: ['nodes', 'vscode', 'chromium'],
};
/** Debian installs one package at a time. */
const fromDebian = ['redis', 'postgres', 'chromium'];

/** Resolves with environment variables. */
async function provide(need) {
  const child = spawn(process.execPath, ['scripts/provide.mjs', need], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [output, [code]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  if (code !== 0) throw new Error(`The tests need ${need}, which could not be installed. The reason is above.`);
  return JSON.parse(output);
}

/** Provides what the suites need, each thing once. Resolves when all is done, with a promise for each need. */
async function provideAll(selected) {
  const provided = new Map();
  let debian = Promise.resolve();
  for (const need of new Set(selected.flatMap((suite) => needsOf[suite] ?? []))) {
    const result = fromDebian.includes(need) ? debian.then(() => provide(need)) : provide(need);
    if (fromDebian.includes(need)) debian = result.catch(() => {});
    provided.set(need, result);
  }
  // A suite gets the error when it is its turn.
  await Promise.allSettled(provided.values());
  return provided;
}

/** The projects of the tests can't be in the clone, whose configuration and packages they would find. @returns {string} */
function makeTemporaryFolder() {
  // As programs see it: on macOS it is a link, and on Windows it can have a short name.
  const folder = mkdtempSync(join(realpathSync.native(tmpdir()), 'tc'));
  // Some tests change to another user.
  chmodSync(folder, 0o1777);
  process.once('exit', () => {
    try {
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    } catch {
      // Windows refuses while a process has a file open. That must not change the result of the tests.
    }
  });
  return folder;
}

/** Returns `vscode` for `vscode/runs`. */
function suiteOf(name) {
  return name.split('/', 1)[0];
}

/** Resolves with the exit code of vitest. Its output is piped, because two suites can't both draw on the same terminal. */
async function vitest(suite, names, env) {
  const options = optionsOf[suite] ?? [];
  const output = ['--reporter=default', '--reporter=json', `--outputFile.json=${reportOf(suite)}`];
  const excluded = leftOutPaths.filter((path) => suiteOf(path) === suite).map((path) => path.slice(suite.length + 1).replace(/\/$/, '/**'));
  const files = [...names.map((name) => `test/${name}`), '--dir', `test/${suite}`, ...excluded.map((path) => `--exclude=${path}`)];
  const child = spawn(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...files, ...options, ...output], {
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  child.stdout.pipe(process.stdout, { end: false });
  child.stderr.pipe(process.stderr, { end: false });
  const [code] = await once(child, 'close');
  return code;
}

/** `names`: the suite itself, or paths in it. */
async function runSuite(suite, names, env) {
  const startedMs = performance.now();
  const results = readResults(suite, names, await vitest(suite, names, env));
  const seconds = Math.round((performance.now() - startedMs) / 1000);
  const { passed, skipped, failed } = results;
  console.log(`${suite}: ${passed} passed, ${skipped} skipped with a reason, ${failed} failed, ${seconds} s`);
  return results;
}

async function runRow(row, namesBySuite, env, provided) {
  const results = [];
  for (const suite of row.filter((each) => namesBySuite.has(each))) {
    const ready = Promise.all((needsOf[suite] ?? []).map((need) => provided.get(need)));
    results.push(await ready.then((added) => runSuite(suite, namesBySuite.get(suite), Object.assign({}, env, ...added))).catch(failed));
  }
  return results;
}

function failed(error) {
  return { passed: 0, failed: 1, failures: [String(error)] };
}

async function runAll() {
  const { positionals: requested, values } = parseArgs({ allowPositionals: true, options: { 'own-suites': { type: 'boolean' } } });
  const selected = (requested.length > 0 ? requested : suites).filter((name) => !isPathLeftOut(`${name}/`));
  if (leftOutPaths.length > 0) console.log(`Left out on this platform (test/skips.md): ${leftOutPaths.join(', ')}`);
  const unknown = selected.find((name) => !suites.includes(suiteOf(name)));
  if (unknown !== undefined) throw new Error(`Unknown suite ${unknown}: expected ${suites.join(', ')}, or a path under one of them.`);
  const namesBySuite = Map.groupBy(selected, suiteOf);
  const env = { ...process.env, XDG_CACHE_HOME: resolve('build/cache'), TEST_OWN_SUITES: String(values['own-suites'] === true) };
  env[process.platform === 'win32' ? 'TEMP' : 'TMPDIR'] = makeTemporaryFolder();
  rmSync(dirname(reportOf('all')), { recursive: true, force: true });
  mkdirSync(dirname(reportOf('all')), { recursive: true });
  const provided = await provideAll(suites.filter((suite) => namesBySuite.has(suite)));
  return (await Promise.all(rows.map((row) => runRow(row, namesBySuite, env, provided)))).flat();
}

const results = await runAll().catch((error) => [failed(error)]);
const count = (key) => results.reduce((sum, result) => sum + result[key], 0);
process.exitCode = count('failed') === 0 ? 0 : 1;
// At the end, because the log is long.
for (const failure of results.flatMap(({ failures }) => failures)) console.log(`failed: ${failure}`);
console.log(`${count('passed')} passed, ${count('failed')} failed`);
