// Checks the findings of a test run in which a test and a hook fail, while a passing test provokes an error.

import assert from 'node:assert/strict';
import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { record } from '../../e2e/support/record.ts';
import { makeFolder, programs } from '../../e2e/support/runs.ts';
import { assertProbed, env, outcomesOf } from './checkRunner.ts';

interface JudgedRunner {
  /** Arguments of `node`. */
  readonly args: readonly string[];
  /** Defines `test`, `after` and `equalIn`. */
  readonly header: string;
  /** How the finding names what failed outside of the tests. */
  readonly hook: string;
}

const file = 'judged.test.mjs';
const withAssert = "import assert from 'node:assert/strict'; const equalIn = () => assert.equal;";

export const judgedRunners = {
  'node:test': { args: [file], header: `import { after, test } from 'node:test'; ${withAssert}`, hook: 'Hook "after"' },
  Vitest: {
    args: ['node_modules/vitest/vitest.mjs', 'run', '--no-cache', '--pool=threads', '--testTimeout=0'],
    header: "import { afterAll as after, assert, test } from 'vitest'; const equalIn = () => assert.equal;",
    hook: 'Hook "afterAll"',
  },
  Mocha: {
    args: ['node_modules/mocha/bin/mocha.js', '--timeout=0', file],
    header: `const test = (name, body) => it(name, () => body()); ${withAssert}`,
    hook: 'Hook "after all"',
  },
  AVA: {
    args: ['node_modules/ava/entrypoints/cli.js', '--timeout=5m', file],
    header: "import test from 'ava'; const after = test.after.always; const equalIn = (t) => t.is;",
    hook: 'Hook "after"',
  },
  tap: {
    args: [file],
    header: "import tap from 'tap'; tap.setTimeout(0); const { after, test } = tap; const equalIn = (t) => t.equal;",
    hook: `Suite "${file}"`,
  },
  Jest: {
    args: ['--experimental-vm-modules', 'node_modules/jest/bin/jest.js', '--testTimeout=300000', '--testRegex', file],
    header: `const [test, after] = [(name, body) => it(name, () => body()), afterAll]; ${withAssert}`,
    hook: 'Hook "afterAll"',
  },
} as const satisfies Readonly<Record<string, JudgedRunner>>;

/** `packages`: the folder whose node_modules contains the runner. `options`: of `run`. @throws AssertionError */
export async function checkJudgement(
  { args, header, hook }: JudgedRunner,
  packages: string,
  options: readonly string[] = [],
): Promise<void> {
  const files = {
    [file]: readFileSync(join(programs, 'runners/judged.mjs'), 'utf8').replace(/.*/, header),
    'limit.mjs': 'class Basket { fill() { this.price = 17; return this.price; } } export const limit = new Basket().fill();',
    'crash.cjs': "throw new Error('on purpose');",
  };
  const trace = await recordProject(args, packages, files, options);
  if (options.length > 0) assertProbed(trace, file);
  assert.deepEqual(outcomesOf(trace), ['counts: failed', 'expects a crash: succeeded']);
  const [ofTest, ofHook, ...others] = errorsOf(trace);
  assert.equal(ofHook, `error ${file}:16 ${hook} failed: the database is gone`);
  assert.match(ofTest, /^error judged.test.mjs:13 Test "counts" failed: (?=.*\b17\b)(?=.*\b42\b)/);
  assert.deepEqual(others, ['information crash.cjs:1 Uncaught error: Error: on purpose']);
  assert.deepEqual(trace.header.gaps, []);
}

/** `args`: of `node`. `options`: of `run`. */
export async function recordProject(
  args: readonly string[],
  packages: string,
  files: Readonly<Record<string, string>>,
  options: readonly string[] = [],
): Promise<Trace> {
  const cwd = makeFolder();
  symlinkSync(join(packages, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) writeFileSync(join(cwd, name), text);
  const recorded = await record([...options, '--', process.execPath, ...args], { node: process.execPath, cwd, env });
  const { trace } = loadTrace(recorded.trace);
  for (const folder of [cwd, dirname(recorded.trace)]) rmSync(folder, { recursive: true });
  return trace;
}

/** The findings about errors, in their order: `error app.js:3 Uncaught error: …`. */
export function errorsOf(trace: Trace): readonly string[] {
  return collectFindings(trace)
    .filter(({ rule }) => ['test-failed', 'uncaught-exception', 'unhandled-rejection'].includes(rule))
    .map(({ severity, location, message }) => `${severity} ${basename(location?.file ?? '')}:${location?.line} ${translateText(message)}`);
}
