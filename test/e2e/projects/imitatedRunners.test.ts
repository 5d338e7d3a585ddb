// The hooks for test runners and dev servers, against a few lines that imitate each. integration/packages has the real ones.

import { beforeAll, expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { sourceLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { errorsOf } from '../../support/runners/checkJudgement.ts';
import { outcomesOf } from '../../support/runners/checkRunner.ts';
import { inTurn } from '../support/inTurn.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';
import { writeFiles } from './project.ts';

const jestRuntime = `const vm = require('node:vm');
module.exports = (version, filename) => {
  const [tests, hooks, handlers] = [[], [], [() => {}, () => {}, () => {}]];
  const state = { currentlyRunningTest: null, unhandledErrors: [] };
  const it = (name, body, mode) => tests.push({ name, body, mode, parent: { name: 'jest' + version, parent: {} }, invocations: 1, errors: [], definition: new Error() });
  const context = vm.createContext({ it, afterAll: (body) => hooks.push(body), [Symbol('JEST_STATE_SYMBOL')]: state });
  const source = require('node:fs').readFileSync(filename, 'utf8');
  if (version === 30) {
    context[Symbol.for('EVENT_HANDLERS')] = handlers;
    vm.compileFunction(source, [], { filename, parsingContext: context })();
  } else new vm.Script('({"Object.<anonymous>":function(){' + source + '\\n}});', { filename }).runInContext(context)['Object.<anonymous>']();
  const dispatch = (name, test) => handlers.forEach((handler) => handler({ name, test }, state));
  for (const test of tests) {
    state.currentlyRunningTest = test;
    dispatch('test_start', test);
    if (!test.mode) dispatch('test_started', test);
    try { if (!test.mode) test.body(); } catch (error) { test.errors.push([error, test.definition]); }
    dispatch('test_done', test);
    state.currentlyRunningTest = null;
    test.errors = [...test.errors];
    test.errors = [...test.errors];
  }
  for (const hook of hooks) try { hook(); } catch (error) { state.unhandledErrors.push([error, new Error()]); }
};`;

const jestTests = (version: number): string => `it('passes', async function inJest${version}() {});
it('throws', () => { throw new Error('wrong'); });
it('is late', () => { throw 'Exceeded timeout'; });
it('is skipped', () => {}, 'skip');
afterAll(() => { throw new Error('stuck ${version}'); });`;

const files = {
  'node_modules/jest-runtime/index.js': jestRuntime,
  'jest29.js': jestTests(29),
  'jest30.js': jestTests(30),
  'jest.cjs': "for (const version of [29, 30]) require('jest-runtime')(version, require.resolve('./jest' + version));",

  'node_modules/mocha/lib/mocha.js': `exports.Suite = class { all = []; addTest(test) { this.all.push(test); } _createHook(title, fn) { this.all.push({ type: 'hook', title, fn }); } };
    exports.Runner = class extends require('node:events') {
      fail(runnable, error) { error.stack = ''; this.emit('fail', runnable, error); }
      run({ all }) {
        for (const each of all) {
          each.titlePath = () => ['mocha', each.title];
          if (!each.fn) { this.emit('pending', each); continue; }
          if (each.type === 'test') this.emit('test', each);
          try { each.fn(); this.emit('pass', each); } catch (error) { this.fail(each, error ?? new Error('Timeout')); }
        }
      }
    };`,
  'node_modules/mocha/bin/mocha.js': `const { Suite, Runner } = require('../lib/mocha.js');
    const suite = new Suite();
    globalThis.it = (title, fn) => suite.addTest({ type: 'test', title, fn });
    globalThis.after = (fn) => suite._createHook('"after all" hook', fn);
    require('../../../mocha.cjs');
    new Runner().run(suite);`,
  'mocha.cjs': `it('passes', () => {});
    it('throws', () => {
      throw new Error('wrong'); });
    it('is late', () => { throw undefined; });
    after(() => { throw undefined; });
    it('is skipped');`,

  'node_modules/ava/package.json': { type: 'module' },
  'node_modules/ava/lib/test.js': 'export default class { timeout() {} callFn() { this.body(this); } }',
  'node_modules/ava/lib/runner.js':
    'class Manager { touch() {} }\nexport default class { get snapshots() { return new Manager(); } start() {} onRunComplete() {} }',
  'node_modules/ava/lib/worker/base.js': `import Runner from '../runner.js'; import Test from '../test.js';
    const [runner, all] = [new Runner(), []];
    globalThis.test = (title, body, metadata = {}) => {
      runner.snapshots.touch(title);
      all.push(Object.assign(new Test(), { title, body, metadata, isHook: metadata.type !== undefined }));
    };
    await import('../../../../ava.mjs');
    runner.start();
    for (const each of all) { each.callFn(); runner.onRunComplete(each); }`,
  'ava.mjs': `test('ava passes', () => {});
    test('ava differs', (t) => {
      t.assertError = { assertion: 't.is()', assertionStack: new Error().stack, formattedDetails: [{ label: 'Difference:', formatted: '- 1\\n+ 2' }] }; });
    test('ava is fixed', () => {}, { failing: true });
    test('', (t) => { t.assertError = { cause: new Error('no database') }; }, { type: 'before' });`,

  'node_modules/tap/index.js': `const { AsyncResource } = require('node:async_hooks');
    module.exports = class Test {
      constructor(name, parent, at) {
        Object.assign(this, { name, parent, options: { at } });
        Object.assign(new AsyncResource('tap.Test'), { test: this }).runInAsyncScope(() => {});
      }
      threw() {}
      runMain(body) {
        const failures = [];
        this.start = 1n;
        try { body(failures); } catch (error) { this.threw(error); failures.push({ name: error.message }); }
        this.results = { ok: failures.length === 0, failures };
      }
    };`,
  'tap.cjs': `const Test = require('tap'); const root = new Test('root'); const at = (lineNumber) => ({ fileName: __filename, lineNumber });
    new Test('tap passes', root).runMain(() => {});
    new Test('tap throws', root).runMain(() => { throw new Error('wrong'); });
    new Test('tap differs', root).runMain((failures) => failures.push({ name: 'should be equal', diag: { diff: '-1\\n+2', at: at(4) } }));
    new Test('tap is late', root, at(5)).runMain((failures) => failures.push({ name: 'timeout!' }));`,

  'node_modules/playwright/lib/globals.js': 'exports.currentTestInfo = () => exports.current;',
  'playwright.cjs': `process.send = () => {};
    const globals = require('playwright/lib/globals.js');
    for (const [title, status, retries] of [['passes', 'passed', 0], ['fails', 'failed', 0], ['is flaky', 'failed', 1]]) {
      const [error, place] = [{ message: 'wrong' }, { file: __filename, line: 3, column: 1 }];
      globals.current = { titlePath: ['file', 'playwright', title], status, expectedStatus: 'passed', retry: 0, project: { retries }, error, ...place };
      for (const method of ['testBegin', 'testEnd']) process.send({ params: { method } });
    }
    delete process.send;`,

  'node_modules/vite/index.js': `const { resolve } = require('node:path');
    new (async () => {}).constructor('async function inVite() {}\\nawait inVite();\\n//# sourceURL=' + resolve('vite.js'))();`,
  'node_modules/jiti/index.js': `const code = '(function (exports, jitiESMResolve) { async function inJiti() {} inJiti();\\n});';
    require('node:vm').runInThisContext(code, { filename: require('node:path').resolve('jiti.js') })();`,
};

const entries = ['jest.cjs', 'node_modules/mocha/bin/mocha.js', 'node_modules/ava/lib/worker/base.js', 'tap.cjs', 'playwright.cjs'];
let trace: Trace;

beforeAll(async () => {
  const cwd = writeFiles(makeFolder(), files);
  const args = [inTurn, ...entries, 'node_modules/vite/index.js', 'node_modules/jiti/index.js'];
  const ending = await record(['--level', 'full', '--', process.execPath, ...args], { node: process.execPath, cwd });
  expect(ending.code, ending.stderr).toBe(0);
  ({ trace } = loadTrace(ending.trace));
});

it('each test has its outcome, also a skipped one', () => {
  expect(outcomesOf(trace)).toEqual([
    ...['ava differs: failed', 'ava is fixed: failed', 'ava passes: succeeded'],
    ...['jest29', 'jest30', 'mocha'].flatMap((name) =>
      ['is late: failed', 'is skipped: skipped', 'passes: succeeded', 'throws: failed'].map((test) => `${name} › ${test}`),
    ),
    ...['playwright › fails: failed', 'playwright › is flaky: retried', 'playwright › passes: succeeded'],
    ...['tap differs: failed', 'tap is late: failed', 'tap passes: succeeded', 'tap throws: failed'],
  ]);
});

it('a failure has the line of its error, or else that of its definition, and hooks come after tests', () => {
  expect(errorsOf(trace)).toEqual([
    'error jest29.js:2 Test "jest29 › throws" failed: wrong',
    'error jest29.js:3 Test "jest29 › is late" failed: Exceeded timeout',
    'error jest30.js:2 Test "jest30 › throws" failed: wrong',
    'error jest30.js:3 Test "jest30 › is late" failed: Exceeded timeout',
    'error mocha.cjs:3 Test "mocha › throws" failed: wrong',
    'error mocha.cjs:4 Test "mocha › is late" failed: Timeout',
    'error ava.mjs:3 Test "ava differs" failed: Difference: - 1 + 2',
    expect.stringMatching(/^error ava.mjs:4 Test "ava is fixed" failed: Test was expected to fail/),
    'error tap.cjs:3 Test "tap throws" failed: wrong',
    'error tap.cjs:4 Test "tap differs" failed: should be equal: - 1 + 2',
    'error tap.cjs:5 Test "tap is late" failed: timeout!',
    'error playwright.cjs:3 Test "playwright › fails" failed: wrong',
    'error jest29.js:5 Hook "afterAll" failed: stuck 29',
    'error jest30.js:5 Hook "afterAll" failed: stuck 30',
    'error mocha.cjs:5 Hook "mocha › after all" failed: Timeout',
    'error ava.mjs:5 Hook "before" failed: no database',
  ]);
});

it('the command of a runner is recorded', () => {
  expect(observationsOf(trace, 'runnerStarted')).toMatchObject([{ name: 'mocha' }]);
});

it('the code that Jest, Vite and jiti evaluate is instrumented', () => {
  const lineOf = (name: string) => sourceLocation(trace, trace.lanes.find((lane) => lane.name === name)?.source ?? -1)?.line;
  // The source maps of Vite count the two lines that V8 puts before the body of a function.
  expect([['inJest29', 'inJest30', 'inJiti', 'inVite'].map(lineOf), trace.header.gaps]).toEqual([[1, 1, 1, 3], []]);
});
