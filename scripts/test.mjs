// Runs test suites. Prints the progress and a line for each suite, then the failures, and the total on the last line: `N passed, N failed`.
//
// A test that did not run counts as failed, and so does a skipped test without a reason in test/skips.md.
// `npm test -- unit/tracer integration/editor/room` runs only the test files whose paths start with these, below test/.
// With `--own-suites`, the suite `integration/templates` runs the templates' own checks instead of the examples of the main ones.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, closeSync, mkdirSync, mkdtempSync, openSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { ensureNode, folderWithOnly } from './installing/ensureNodes.mjs';
import { isPathLeftOut, leftOutPaths } from './testing/skips.mjs';
import { selectSuites } from './testing/suites.mjs';
import { logOf, readResults, reportOf } from './testing/testReports.mjs';

/** Debian installs one package at a time. */
const fromDebian = ['redis', 'postgres', 'chromium', 'brokers'];
const progressIntervalMs = 15_000;

/** Resolves with environment variables. */
async function provide(need) {
  const child = spawn(process.execPath, ['scripts/provide.mjs', need], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [output, [code]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  if (code !== 0) throw new Error(`The tests need ${need}, which could not be installed. The reason is above.`);
  return JSON.parse(output);
}

/** Starts to provide what the suites need, each thing once. Returns a promise for each need. */
function provideAll(needs) {
  const provided = new Map();
  let debian = Promise.resolve();
  for (const need of new Set(needs)) {
    const result = fromDebian.includes(need) ? debian.then(() => provide(need)) : provide(need);
    // A suite gets the error when it is its turn.
    const settled = result.catch(() => {});
    if (fromDebian.includes(need)) debian = settled;
    provided.set(need, result);
  }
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

/** Prints the last line of progressReporter.mjs regularly. @type {(label: string, child: import('node:child_process').ChildProcess) => void} */
function showProgress(label, child) {
  let progress = 'starting';
  createInterface(child.stdio[3]).on('line', (line) => {
    progress = line;
  });
  const timer = setInterval(() => console.error(`  ${label}: ${progress}`), progressIntervalMs);
  child.once('close', () => clearInterval(timer));
}

/** Resolves with the exit code of vitest. Its output goes to the log of the suite. */
async function vitest(node, { name, label, paths, titles }, env) {
  const reporters = [
    '--reporter=default',
    '--reporter=./scripts/testing/progressReporter.mjs',
    '--reporter=json',
    `--outputFile.json=${reportOf(label)}`,
  ];
  mkdirSync(dirname(logOf(label)), { recursive: true });
  rmSync(reportOf(label), { force: true });
  const log = openSync(logOf(label), 'w');
  const args = ['node_modules/vitest/vitest.mjs', 'run', ...paths.map((path) => `test/${path}`), `--project=${name}`, ...reporters];
  if (titles !== undefined) args.push(`--testNamePattern=${titles.source}`);
  const child = spawn(node, args, { env, stdio: ['ignore', log, log, 'pipe'] });
  showProgress(label, child);
  const [code] = await once(child, 'close');
  closeSync(log);
  return code;
}

async function runSuite(node, suite, env) {
  const startedMs = performance.now();
  const results = readResults(suite, await vitest(node, suite, env));
  const seconds = Math.round((performance.now() - startedMs) / 1000);
  const { passed, skipped, failed } = results;
  console.log(`${suite.label}: ${passed} passed, ${skipped} skipped with a reason, ${failed} failed, ${seconds} s`);
  return results;
}

async function runRow(node, row, env, provided) {
  const results = [];
  for (const suite of row) {
    const ready = Promise.all(suite.needs.map((need) => provided.get(need)));
    results.push(await ready.then((added) => runSuite(node, suite, Object.assign({}, env, ...added))).catch(failed));
  }
  return results;
}

/** The soak test `nodes` runs any suite on the other versions of Node.js. */
function withNeedsOfNode(suite) {
  const usesOthers = { ...process.env, ...suite.env }.TEST_OTHER_NODES === 'true';
  return usesOthers ? { ...suite, needs: [...suite.needs, 'nodes'] } : suite;
}

function failed(error) {
  return { passed: 0, failed: 1, failures: [String(error)] };
}

/** The slowest comes last. @type {(results: { slow?: { name: string, duration: number }[] }[]) => void} */
function listSlowTests(results) {
  const tests = results.flatMap(({ slow = [] }) => slow).sort((a, b) => a.duration - b.duration);
  for (const { name, duration } of tests) console.log(`slow: ${(duration / 1000).toFixed(1)} s, ${name}`);
}

async function runAll() {
  const { positionals, values } = parseArgs({ allowPositionals: true, options: { 'own-suites': { type: 'boolean' } } });
  const rows = selectSuites(positionals).map((row) => row.filter(({ name }) => !isPathLeftOut(`${name}/`)));
  if (leftOutPaths.length > 0) console.log(`Left out on this platform (test/skips.md): ${leftOutPaths.join(', ')}`);
  // The expected outputs are those of Node.js 26.
  const node = ensureNode(26);
  process.env.PATH = [folderWithOnly(node), process.env.PATH].join(delimiter);
  const env = { ...process.env, XDG_CACHE_HOME: resolve('build/cache'), TEST_OWN_SUITES: String(values['own-suites'] === true) };
  // With these, glibc keeps freed memory. That saves a tenth of the page faults of each short process.
  env.GLIBC_TUNABLES ??= 'glibc.malloc.mmap_threshold=33554432:glibc.malloc.trim_threshold=268435456';
  env[process.platform === 'win32' ? 'TEMP' : 'TMPDIR'] = makeTemporaryFolder();
  const needing = rows.map((row) => row.map(withNeedsOfNode));
  const provided = provideAll(needing.flat().flatMap(({ needs }) => needs));
  const results = (await Promise.all(needing.map((row) => runRow(node, row, env, provided)))).flat();
  if (positionals.length === 0) listSlowTests(results);
  return results;
}

const results = await runAll().catch((error) => [failed(error)]);
const count = (key) => results.reduce((sum, result) => sum + result[key], 0);
process.exitCode = count('failed') === 0 ? 0 : 1;
for (const failure of results.flatMap(({ failures }) => failures)) console.log(`failed: ${failure}`);
console.log(`${count('passed')} passed, ${count('failed')} failed`);
