// Runs the test suites, then prints the total on the last line: `N passed, N failed`.
//
// A test that did not run counts as failed, and so does a skipped test without a reason in test/skips.md.
// `npm test -- unit/tracer vscode/runs` runs only the test files whose paths start with test/unit/tracer or test/vscode/runs.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { ensureChromium } from './ensureChromium.mjs';
import { ensureNodes } from './ensureNodes.mjs';
import { ensureVscode } from './ensureVscode.mjs';
import { isPathLeftOut, leftOutPaths } from './skips.mjs';
import { findOrInstall } from './systemPrograms.mjs';
import { readResults, reportOf } from './testReports.mjs';

/** The suites of a row run in sequence, beside the other rows, because tests of real programs wait much of the time. */
const rows = [['e2e'], ['architecture', 'unit', 'templates', 'ui'], ['vscode']];
const suites = rows.flat();
/** Options of vitest, by suite. */
const optionsOf = {
  // The longest suite. A third worker keeps both cores busy when the other rows have ended.
  e2e: ['--maxWorkers=3'],
  // The files share one window. A failed test runs once more, because VS Code can lose a key or a click when it moves the focus by itself.
  vscode: ['--no-file-parallelism', '--retry=1'],
};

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

async function runRow(row, namesBySuite, env) {
  const results = [];
  for (const suite of row) if (namesBySuite.has(suite)) results.push(await runSuite(suite, namesBySuite.get(suite), env));
  return results;
}

async function runAll() {
  const requested = process.argv.slice(2);
  const selected = (requested.length > 0 ? requested : suites).filter((name) => !isPathLeftOut(`${name}/`));
  if (leftOutPaths.length > 0) console.log(`Left out on this platform (test/skips.md): ${leftOutPaths.join(', ')}`);
  const unknown = selected.find((name) => !suites.includes(suiteOf(name)));
  if (unknown !== undefined) throw new Error(`Unknown suite ${unknown}: expected ${suites.join(', ')}, or a path under one of them.`);
  const namesBySuite = Map.groupBy(selected, suiteOf);
  const nodes = ensureNodes();
  const env = { ...process.env, NODE_22: nodes[22], NODE_26: nodes[26] };
  // As programs see it: on macOS it is a link, and on Windows it can have a short name.
  env[process.platform === 'win32' ? 'TEMP' : 'TMPDIR'] = realpathSync.native(tmpdir());
  if (namesBySuite.has('ui') || namesBySuite.has('vscode')) env.CHROMIUM_PATH = ensureChromium();
  // Here, because several test files would install them at the same time.
  if (namesBySuite.has('e2e')) execFileSync(process.execPath, ['scripts/ensureTools.mjs', 'loaders']);
  if (namesBySuite.has('vscode')) ensureVscode();
  if (namesBySuite.has('templates')) findOrInstall(['redis-server'], 'redis-server');
  rmSync(dirname(reportOf('all')), { recursive: true, force: true });
  mkdirSync(dirname(reportOf('all')), { recursive: true });
  return (await Promise.all(rows.map((row) => runRow(row, namesBySuite, env)))).flat();
}

const results = await runAll().catch((error) => [{ passed: 0, failed: suites.length, failures: [String(error)], repeated: [] }]);
const count = (key) => results.reduce((sum, result) => sum + result[key], 0);
const repeated = results.flatMap((result) => result.repeated);
process.exitCode = count('failed') === 0 ? 0 : 1;
// At the end, because the log is long.
console.log(`retries: ${repeated.length} passed on a second attempt, which only the tests in VS Code and the example of Raft get`);
for (const text of repeated) console.log(`passed only when it was repeated: ${text}`);
for (const text of results.flatMap(({ failures }) => failures)) console.log(`failed: ${text}`);
console.log(`${count('passed')} passed, ${count('failed')} failed`);
