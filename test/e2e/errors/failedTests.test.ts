// What is reported about a run of node:test or Vitest: failed tests and hooks come first, and what passing tests provoke is information.

import { basename } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { testsOf } from '../../../src/analysis/activities/tests.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { threadName } from '../../../src/analysis/threadNames.ts';
import { sourceLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { checkJudgement, errorsOf, judgedRunners, recordProject } from '../../support/runners/checkJudgement.ts';
import { checkOwners } from '../../support/runners/checkOwners.ts';
import { root } from '../support/runs.ts';

const errorsOfProgram = async (lines: readonly string[], files = {}): Promise<readonly string[]> =>
  errorsOf(await recordProject(['app.mjs'], root, { 'app.mjs': lines.join('\n'), ...files }));

it('node:test: a failed test and hook come before what a passing test provokes', () => checkJudgement(judgedRunners['node:test'], root));

it('node:test: a timeout outside of an async function is reported once, with a line', async () => {
  const lines = [
    "import { before, describe, it } from 'node:test'; describe('shop', () => {",
    "before((_t, _done) => void setTimeout(() => {}, 20), { timeout: 1 }); it('loads', () => {}); });",
    "it('is late', { timeout: 1 }, (_t, _done) => void setTimeout(() => {}, 20));",
  ];
  expect(await errorsOfProgram(lines)).toEqual([
    expect.stringMatching(/^error app.mjs:3 Test "is late" failed/),
    expect.stringMatching(/^error app.mjs:2 Hook "shop › before" failed/),
  ]);
});

it('node:test: each call is recorded with its own test', () =>
  checkOwners(
    ['a.cjs'],
    root,
    `require('node:test')('all', { concurrency: 2 }, (t) => Promise.all([first, second].map((call) => t.test(call.name, bodyOf(call)))));`,
  ));

it('the hang of a child is information only if the test that starts it waits for it and passes', async () => {
  const lines = [
    "import { test } from 'node:test'; import assert from 'node:assert'; import { execFile } from 'node:child_process';",
    "const start = (name) => new Promise((resolve) => execFile(process.execPath, [name + '.mjs'], resolve));",
    "await start('outside');",
    "test('a', async () => assert.equal((await start('passes')).code, 13));",
    "test('b', async () => assert.equal((await start('fails')).code, 0));",
    "let ended; test('c', () => void (ended = start('abandoned'))); test('d', () => ended);",
  ];
  const expected = { 'outside.mjs': 'error', 'passes.mjs': 'information', 'fails.mjs': 'error', 'abandoned.mjs': 'error' };
  const hangs = 'await new Promise((resolve) => setTimeout(resolve, 300));\nawait new Promise(() => {});';
  const files = Object.fromEntries(Object.keys(expected).map((name) => [name, hangs]));
  const findings = collectFindings(await recordProject(['app.mjs'], root, { 'app.mjs': lines.join('\n'), ...files }));
  const hung = findings.filter(({ rule }) => rule === 'exited-early');
  expect(Object.fromEntries(hung.map(({ location, severity }) => [basename(location!.file), severity]))).toEqual(expected);
});

describe('Vitest', () => {
  const lines = [
    "import { beforeAll, describe, expect, it } from 'vitest';",
    "const order = (total) => ({ customer: 'a name that fills the message', items: [1, 2, 3], total });",
    "it('sums', () => expect(order(17)).toEqual(order(42)));",
    "it('counts', () => expect(17).toBe(42));",
    "it('matches', () => expect(1).toMatchInlineSnapshot('2'));",
    "it.fails('is broken', () => {});",
    "describe('shop', () => { beforeAll(() => { throw new Error('no database'); }); it('loads', () => {}); });",
    "it('leaks', () => new Promise((resolve) => { Promise.reject(new Error('leaked')); setImmediate(resolve); }));",
    "it('listens', () => new Promise((resolve) => { process.once('unhandledRejection', resolve); Promise.reject(new Error('wanted')); }));",
    "it('loads', async function load() { await null; });",
  ];
  let trace: Trace;
  let errors: readonly string[];
  beforeAll(async () => {
    const args = [...judgedRunners.Vitest.args, '--includeTaskLocation'];
    trace = await recordProject(args, root, { 'a.test.mjs': lines.join('\n') });
    errors = errorsOf(trace);
  });

  it('the functions of a test file are instrumented, and its worker is named after it', () => {
    const load = trace.lanes.find(({ name }) => name === 'load')!;
    expect([sourceLocation(trace, load.source)?.line, trace.header.gaps]).toEqual([10, []]);
    expect(threadName(trace, trace.spans.thread[testsOf(trace)[0]])).toMatch(/^a\.test\b/);
  });

  it('a failure has the values that differ, also if its message abbreviates them', () => {
    expect(errors.slice(0, 4)).toEqual([
      expect.stringMatching(/^error a.test.mjs:3 .* Expected: "total": 42; Received: "total": 17$/),
      'error a.test.mjs:4 Test "counts" failed: expected 17 to be 42 // Object.is equality',
      'error a.test.mjs:5 Test "matches" failed: Snapshot `matches 1` mismatched Expected: 2; Received: 1',
      'error a.test.mjs:6 Test "is broken" failed: Expect test to fail',
    ]);
  });

  it("a failed beforeAll is an error, and so is a passing test's rejection that reaches the runner", () => {
    expect(errors.slice(4)).toEqual([
      'error a.test.mjs:7 Hook "shop › beforeAll" failed: no database',
      expect.stringMatching(/^error a.test.mjs:8 .*leaked/),
      expect.stringMatching(/^information a.test.mjs:9 .*wanted/),
    ]);
  });
});

it('a failed subtest is reported without the test around it, and a passing one is judged by itself', async () => {
  const lines = [
    "import { spawnSync } from 'node:child_process'; import { test } from 'node:test';",
    "test('outer', async (t) => {",
    "  await t.test('passes', () => { spawnSync(process.execPath, ['crash.cjs']); });",
    "  await t.test('fails', () => { throw new Error('wrong'); });",
    '});',
  ];
  expect(await errorsOfProgram(lines, { 'crash.cjs': "throw new Error('wanted');" })).toEqual([
    'error app.mjs:4 Test "outer › fails" failed: wrong',
    'information crash.cjs:1 Uncaught error: Error: wanted',
  ]);
});

it('under an unknown runner that succeeds, only an error that nothing was prepared for is a warning', async () => {
  const lines = [
    "import { spawnSync } from 'node:child_process';",
    "spawnSync(process.execPath, ['crash.cjs']);",
    "await new Promise((resolve) => { process.once('uncaughtException', resolve); setImmediate(() => { throw new Error('awaited'); }); });",
    "process.on('uncaughtException', () => {}); setImmediate(() => { throw new Error('swallowed'); });",
  ];
  expect(await errorsOfProgram(lines, { 'crash.cjs': "throw new Error('wanted');" })).toEqual([
    'warning app.mjs:4 Uncaught error: Error: swallowed',
    'information app.mjs:3 Uncaught error: Error: awaited',
    'information crash.cjs:1 Uncaught error: Error: wanted',
  ]);
});
