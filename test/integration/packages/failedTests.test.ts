// What is reported about a run of a published runner: failed tests and hooks come first, and the errors that passing tests provoke are information.

import { beforeAll, describe, expect, it } from 'vitest';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { checkJudgement, errorsOf, judgedRunners, recordProject } from '../../support/runners/checkJudgement.ts';
import { ensureRunners } from '../../support/runners/packages.ts';
import { allOptions } from '../../support/runners/setups.ts';
import { onlyThorough } from '../../support/thorough.ts';

it.each(['Mocha', 'AVA', 'tap'] as const)('%s: a failed test and hook come before what a passing test provokes', (name) =>
  checkJudgement(judgedRunners[name], ensureRunners('current'), name === 'AVA' || name === 'tap' ? allOptions : []),
);

describe.each([['30', 'current'] as const, ...onlyThorough(['29', 'previous'])])('Jest %s', (_version, packages) => {
  const lines = [
    // It comes first, because a trace has only the first lines of a long output.
    "it('hangs', (_done) => {}, 1);",
    "it('matches', () => expect(1).toMatchInlineSnapshot('2'));",
    "it('passes', () => {});",
    "it('differs', () => expect({ a: 1, b: [1, 2] }).toEqual({ a: 1, b: [1, 3] }));",
    "it('counts', () => expect.assertions(1));",
    "it('asserts', () => expect.hasAssertions());",
  ];
  let trace: Trace;
  beforeAll(async () => {
    const args = ['node_modules/jest/bin/jest.js', '--ci', '--testTimeout=300000'];
    trace = await recordProject(args, ensureRunners(packages), { 'a.test.js': lines.join('\n') });
  });

  it('a test fails also by an error that the runner adds after it has ended, and one that times out has its line', () => {
    expect(errorsOf(trace)).toEqual([
      expect.stringMatching(/^error a.test.js:1 Test "hangs" failed: Exceeded timeout/),
      expect.stringMatching(/^error a.test.js:2 Test "matches" failed: .*Snapshot: 2 Received: 1$/),
      expect.stringMatching(/^error a.test.js:4 Test "differs" failed: .*deep equality Expected: 3; Received: 2$/),
      expect.stringMatching(/^error a.test.js:5 Test "counts" failed: expect.assertions/),
      expect.stringMatching(/^error a.test.js:6 Test "asserts" failed: expect.hasAssertions/),
    ]);
  });

  if (packages === 'current')
    it('the runner still prints why a test has timed out', () => {
      // Jest 30 indents the error from the definition as the cause.
      expect(trace.strings).toContainEqual(expect.stringMatching(/^ {8}thrown: "Exceeded timeout/));
    });
});

it.each([
  [
    'Mocha',
    ['node_modules/mocha/bin/mocha.js', '--timeout=1', 'a.cjs'],
    [
      "describe('shop', () => { before((_done) => {}); it('loads', () => {}); });",
      "describe('cart', () => { beforeEach((_done) => {}); it('adds', () => {}); });",
      "it('is late', (_done) => {}).timeout(1);",
      // A failure in CommonJS has its line, although the runner shortens the paths of its stack.
      "it('throws', () => {\n  throw new Error('wrong');\n}).timeout(0);",
    ],
    [
      /^error a.cjs:3 Test "is late" failed/,
      /^error a.cjs:5 Test "throws" failed: wrong$/,
      /^error a.cjs:2 Test "cart › adds" failed/,
      /^error a.cjs:1 Hook "shop › before all" failed/,
    ],
  ],
  [
    'AVA',
    ['node_modules/ava/entrypoints/cli.js', '--timeout=5m', 'a.cjs'],
    [
      "const { default: test } = require('ava');",
      "test('is empty', () => {});",
      "test.failing('is fixed', (t) => t.pass());",
      "test('hangs', () => new Promise(() => {}));",
      "test.serial('is late', (t) => new Promise(() => t.timeout(1)));",
      // A rejection that a passing test handles late is information beside a failed test, and one that stays is an error.
      "test('waits', async (t) => { const late = Promise.reject(new Error('wanted')); await turn(); await t.throwsAsync(late); });",
      "test.serial('leaks', async (t) => { Promise.reject(new Error('leaked')); await turn(); t.pass(); });",
      "test('fails', async (t) => { await turn(); await turn(); t.fail('wrong'); });",
      'const turn = () => new Promise(setImmediate);',
    ],
    [
      /^error a.cjs:5 Test "is late" failed/,
      /^error a.cjs:2 Test "is empty"/,
      /^error a.cjs:3 Test "is fixed" failed: Test was expected to fail/,
      /^error a.cjs:4 Test "hangs"/,
      /^error a.cjs:8 Test "fails"/,
      /^error a.cjs:7 .*leaked/,
      /^information a.cjs:6 .*wanted/,
    ],
  ],
  [
    'tap',
    ['a.cjs'],
    [
      "const tap = require('tap'); tap.setTimeout(0);",
      "tap.test('closes', async (t) => t.teardown(async () => { throw new Error('stuck'); }));",
      "tap.test('is late', { timeout: 1 }, () => void setTimeout(() => {}, 20));",
    ],
    [/^error a.cjs:2 Test "closes" failed: stuck$/, /^error a.cjs:3 Test "is late" failed/],
  ],
])(
  '%s: a failure outside of the code of a test, and a timeout outside of an async function, is reported once, with a line',
  async (_name, args, lines, expected) => {
    const trace = await recordProject(args, ensureRunners('current'), { 'a.cjs': lines.join('\n') });
    expect(errorsOf(trace)).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
  },
);

it('a runner that fails outside of its tests is an error, unlike a child that fails in a passing hook', async () => {
  const lines = ["before(() => void require('node:child_process').spawnSync(process.execPath, ['crash.cjs']));", "it('passes', () => {});"];
  const trace = await recordProject(
    ['node_modules/mocha/bin/mocha.js', '--timeout=0', '-r', './global.cjs', 'a.cjs'],
    ensureRunners('current'),
    {
      'a.cjs': lines.join('\n'),
      'crash.cjs': "throw new Error('wanted');",
      'global.cjs': "exports.mochaGlobalTeardown = () => { throw new Error('stuck'); };",
    },
  );
  expect(errorsOf(trace)).toEqual([
    'error :undefined The test runner "mocha" failed with exit code 1 outside of any recorded test.',
    'information crash.cjs:1 Uncaught error: Error: wanted',
  ]);
});

it('Playwright Test: an assertion near the start of a compiled file has its line', async () => {
  const lines = ["const { test, expect } = require('@playwright/test'); test('adds', () => {", '  expect(17).toBe(42);', '});'];
  const args = ['node_modules/@playwright/test/cli.js', 'test', '--timeout=0'];
  const trace = await recordProject(args, ensureRunners('current'), { 'a.spec.js': lines.join('\n') });
  expect(errorsOf(trace)).toEqual([expect.stringMatching(/^error a.spec.js:2 Test "adds" failed: .*42.*17/)]);
});

it('Vitest 3: a failed test and hook come first, and no file is listed as not instrumented', () =>
  checkJudgement(judgedRunners.Vitest, ensureRunners('oldest')));
