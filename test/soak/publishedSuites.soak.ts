// Runs the tests that published packages include, untraced and traced, and compares the output and the exit code.

import assert from 'node:assert/strict';
import { cpSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { makeFolder, run, runTraced } from '../e2e/support/runs.ts';
import { env, outcomesOf, resultsOf } from '../support/runners/checkRunner.ts';
import { ensureRunners } from '../support/runners/packages.ts';
import { attempt, type SoakResult } from './soak.ts';

const nodeTest = ['--test', '--test-reporter=spec'];
const mocha = ['../node_modules/mocha/bin/mocha.js'];

/** By package: the arguments of `node`. Of large suites, only the tests of async behavior run. */
const suites: Readonly<Record<string, readonly string[]>> = {
  avvio: [...nodeTest, 'test/a*.test.js'],
  fastify: [...nodeTest, 'test/hooks-async.test.js'],
  'process-warning': [...nodeTest, 'test/emit*.test.js'],
  'json-schema-ref-resolver': nodeTest,
  '@fastify/forwarded': nodeTest,
  '@fastify/proxy-addr': nodeTest,
  '@fastify/error': [...nodeTest, 'test/index.test.js'],
  'sprintf-js': mocha,
  setprototypeof: mocha,
  zod: ['../node_modules/vitest/vitest.mjs', 'run', '--reporter=verbose', '--testTimeout=0', 'v4/classic/tests/async'],
};

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const packages = join(ensureRunners('current'), 'node_modules');
  for (const [name, args] of Object.entries(suites)) {
    // Copied, because files in node_modules are not instrumented.
    const folder = makeFolder();
    symlinkSync(packages, join(folder, 'node_modules'), 'junction');
    cpSync(join(packages, name), join(folder, 'package'), { recursive: true });
    yield attempt(name, () => compareSuite(join(folder, 'package'), args));
    rmSync(folder, { recursive: true });
  }
}

async function compareSuite(cwd: string, args: readonly string[]): Promise<string> {
  const node = process.execPath;
  const plain = await run(node, args, { cwd, env });
  const traced = await runTraced(['--', node, ...args], { node, cwd, env });
  assert.deepEqual(resultsOf(traced, cwd), resultsOf(plain, cwd));
  const { trace } = loadTrace(traced.trace);
  rmSync(dirname(traced.trace), { recursive: true });
  const passed = outcomesOf(trace).filter((outcome) => outcome.endsWith('succeeded')).length;
  assert.match(plain.stdout + plain.stderr, new RegExp(`pass ${passed}\\b|\\b${passed} pass`));
  const findings = collectFindings(trace).map(({ rule, name }) => `${rule} in ${name}`);
  return `exit code ${plain.code}, ${passed} tests passed, findings: ${findings.join(', ') || 'none'}`;
}
