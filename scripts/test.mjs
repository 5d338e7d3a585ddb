// Runs the test suites, then prints the total on the last line: `N passed, N failed`.
//
// A test that did not run counts as failed, and so does a skipped test without a reason in test/skips.md.
// `npm test -- unit/tracer vscode/runs` runs only the test files whose paths start with test/unit/tracer or test/vscode/runs.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { ensureChromium } from './ensureChromium.mjs';
import { ensureNodes } from './ensureNodes.mjs';
import { ensureVscode } from './ensureVscode.mjs';
import { findOrInstall } from './systemPrograms.mjs';
import { readResults, reportOf } from './testReports.mjs';

/** The suites of a row run in sequence, beside the other rows: VS Code and the templates wait much of the time. Rows take about equally long. */
const rows = [['unit', 'e2e'], ['architecture', 'templates', 'ui'], ['vscode']];
const suites = rows.flat();
/** Suites whose files run one by one: vscode tests share one window. */
const oneFileAtATime = new Set(['vscode']);
/** Suites whose failed tests run once more, because real processes, browsers and editors can time out on a busy machine. */
const retriedSuites = new Set(['unit', 'e2e', 'templates', 'ui', 'vscode']);

/** Returns `vscode` for `vscode/runs`. */
function suiteOf(name) {
  return name.split('/', 1)[0];
}

/** Resolves with the exit code of vitest. Its output is piped, because two suites can't both draw on the same terminal. */
async function vitest(name, env) {
  const order = oneFileAtATime.has(suiteOf(name)) ? ['--no-file-parallelism'] : [];
  const retries = retriedSuites.has(suiteOf(name)) ? ['--retry=1'] : [];
  const output = ['--reporter=default', '--reporter=json', `--outputFile.json=${reportOf(name)}`];
  const files = [`test/${name}`, '--dir', `test/${suiteOf(name)}`];
  const child = spawn(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...files, ...order, ...retries, ...output], {
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  child.stdout.pipe(process.stdout, { end: false });
  child.stderr.pipe(process.stderr, { end: false });
  const [code] = await once(child, 'close');
  return code;
}

async function run(name, env) {
  const startedMs = performance.now();
  const results = readResults(name, await vitest(name, env));
  const seconds = Math.round((performance.now() - startedMs) / 1000);
  const { passed, skipped, failed } = results;
  console.log(`${name}: ${passed} passed, ${skipped} skipped with a reason, ${failed} failed, ${seconds} s`);
  return results;
}

async function runInSequence(names, env) {
  const results = [];
  for (const name of names) results.push(await run(name, env));
  return results;
}

async function runAll() {
  const requested = process.argv.slice(2);
  const selected = requested.length > 0 ? requested : suites;
  const unknown = selected.find((name) => !suites.includes(suiteOf(name)));
  if (unknown !== undefined) throw new Error(`Unknown suite ${unknown}: expected ${suites.join(', ')}, or a path under one of them.`);
  const nodes = ensureNodes();
  const env = { ...process.env, CHROMIUM_PATH: ensureChromium(), NODE_22: nodes[22], NODE_26: nodes[26] };
  if (selected.some((name) => suiteOf(name) === 'vscode')) ensureVscode();
  if (selected.some((name) => suiteOf(name) === 'templates')) findOrInstall(['redis-server'], 'redis-server');
  rmSync(dirname(reportOf('all')), { recursive: true, force: true });
  mkdirSync(dirname(reportOf('all')), { recursive: true });
  const results = await Promise.all(
    rows.map((row) =>
      runInSequence(
        selected.filter((name) => row.includes(suiteOf(name))),
        env,
      ),
    ),
  );
  return results.flat();
}

const results = await runAll().catch((error) => [{ passed: 0, failed: suites.length, failures: [String(error)], repeated: [] }]);
const count = (key) => results.reduce((sum, result) => sum + result[key], 0);
process.exitCode = count('failed') === 0 ? 0 : 1;
// At the end, because the log is long.
for (const text of results.flatMap(({ repeated }) => repeated)) console.log(`passed only when it was repeated: ${text}`);
for (const text of results.flatMap(({ failures }) => failures)) console.log(`failed: ${text}`);
console.log(`${count('passed')} passed, ${count('failed')} failed`);
