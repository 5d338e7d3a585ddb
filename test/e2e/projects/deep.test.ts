// `run --deep`, and the commands with which reports end.

import { realpathSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { findLatestTrace } from '../../../src/host/traces/tracesFolder.ts';
import { pathInPackage } from '../../../src/model/packageName.ts';
import { describeMemoryGrowth } from '../../../src/report/memoryGrowth.ts';
import { realThresholds } from '../../support/anySpeed.ts';
import { runCli } from '../../unit/cli/commandLine.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';
import { check, writeFiles, writeProject } from './project.ts';

const lastLine = (text) =>
  text
    .trim()
    .split('\n')
    .at(-1)
    .replace(/^\w+ +/, '');

describe('a bug in a package', () => {
  let [cwd, deep] = ['', ''];
  const why = async (...args) => (await runCliHere(cwd, 'why', ...args)).stdout;
  beforeAll(async () => {
    cwd = writeFiles(realpathSync(makeFolder()), {
      'node_modules/typescript/index.js': `require('ofCompiler');`,
      'node_modules/ofCompiler/index.js': 'exports.a = 1;',
      'node_modules/shop/index.js': `module.exports = require('@the/till');`,
      'node_modules/@the/till/index.js': `let total = 0, listener; exports.add = async () => { const before = total; await new Promise((wake) => setTimeout(wake, 5));
          total = before + 1; };
        exports.close = (token) => { if (total < 2) throw new Error('short by ' + (2 - total)); };
        exports.listen = (callback) => { listener = callback; };
        exports.ring = () => { listener(); };`,
      'my app.cjs': `require('typescript');
        const shop = require('shop');
        async function buy() { await shop.add(); }
        Promise.all([buy(), buy()]).then(() => {
          try { shop.close('abcdefgh'); } catch (error) { console.log('not closed'); }
          shop.listen(() => console.log('rung'));
          shop.ring();
        });`,
    });
    deep = (await runCliHere(cwd, 'run', '--deep', 'my app.cjs')).stderr;
  });

  it('leads from a plain run to --deep, and from there to why', async () => {
    const files = { 'node_modules/shop/index.js': 'exports.close = () => null.till;', 'my app.cjs': "require('shop').close();" };
    const plain = (await runCli(writeProject(files), 'run', 'my app.cjs')).stderr;
    expect(lastLine(plain)).toMatch(/^trace-concurrency run --deep ['"]my app.cjs['"]$/);
    expect(lastLine(deep)).toMatch(/^trace-concurrency why "?@the\/till\/index.js:2"?$/);
    expect(lastLine((await runCliHere(cwd, 'check')).stdout)).toBe(lastLine(deep));
    expect(await why('@the/till/index.js:2')).toContain('lost update');
  });

  it.each([
    ['--variables', 'const clock = { tick(n) { if (n < 3) setTimeout(() => clock.tick(n + 1)); } }; clock.tick(0); process.exitCode = 1;'],
    [
      '--instances auto',
      `const peers = [0, 1].map(() => ({ take(n) { if (n < 2) for (const peer of peers) setTimeout(() => peer.take(n + 1)); } }));
       peers[0].take(0);`,
    ],
    [
      '--instances auto',
      `class Player { async play(other) { for (let n = 0; n < 3; n++) { await new Promise((go) => { this.go = go; }); other.go(); } } }
       const a = new Player(), b = new Player(); a.play(b); b.play(a); a.go();`,
    ],
  ])('recommends %s if no trail ends in a package (%#)', async (option, source) => {
    const { cwd, trace } = await recordSource('app.cjs', source);
    expect(lastLine((await runCliHere(cwd, 'check', trace)).stdout)).toBe(`trace-concurrency run ${option} app.cjs`);
  });

  it("reports the package's pattern as information, at the user's line", () =>
    expect(deep).toMatch(/information: .*\n {2}at my app.cjs:3 \(read-await-write\)\n.*in the package: @the\/till\/index.js:2/));

  it('records dependencies, but no compiler', () => {
    const { files } = valueLogOf(loadTrace(findLatestTrace(`${cwd}/.trace-concurrency`)).trace);
    expect(files.flatMap((file) => pathInPackage(file) ?? []).sort()).toEqual(['@the/till/index.js', 'shop/index.js']);
  });

  it('explains code by the error that it has caught, and says why a text is masked', async () => {
    const answer = await why('--output', 'not closed');
    expect(answer).toContain("caught Error('short by 1')");
    expect(await why('@the/till/index.js:3')).toContain('*** hides a string');
  });

  it('explains code by the variable through which it was called', async () =>
    expect(await why('--output', 'rung')).toMatch(/called through listener.* ran listener = .*index.js:4/s));

  it.each([['check'], ['info'], ['history', 'my app.cjs:3'], ['export', '--format', 'ndjson', '-o', 'a.ndjson']])(
    '%s takes the latest trace, and names it',
    async (...args) => {
      const { stderr, code } = await runCliHere(cwd, ...args);
      expect(stderr).toMatch(/reading the latest trace, .*my-app/);
      expect(code).toBe(0);
    },
  );
});

it('names what has piled up in the heap, although it is gone at the end', async () => {
  const source = `let seen = new Map();
    async function remember(key) {
      seen.set(key, new Array(10_000).fill(key));
    }
    for (let key = 0; key < 1500; key++) await remember(key);
    seen = null;`;
  const { trace } = loadTrace((await recordSource('pile.mjs', source, ['--deep'])).trace);
  expect(describeMemoryGrowth(trace)).toMatch(/remember at pile.mjs:2 had allocated.* is seen, which reached 1,499 entries at pile.mjs:3/);
});

it('reports no stall, which the probes may have caused', async () => {
  const source = `import { pbkdf2Sync } from 'node:crypto';
    setTimeout(() => {}, 20);
    setTimeout(() => { for (const start = process.cpuUsage(); process.cpuUsage(start).user < 300_000; ) pbkdf2Sync('', '', 20_000, 32, 'sha256'); });`;
  const { findings, missing } = check((await recordSource('stall.mjs', source, ['--deep'], { thresholds: realThresholds })).trace);
  expect(findings).toEqual([]);
  expect(missing).toContainEqual(expect.stringContaining('Stalls of the event loop were not checked'));
});

it('leads from a hang to the test at which a package has left its usual path', async () => {
  const cwd = writeProject({
    'node_modules/jobs/index.js': `exports.run = (job) => new Promise((resolve) => {
        if (job.isCanceled) return;
        if (job) resolve();
      });`,
    'app.cjs': `const { run } = require('jobs');
      async function main() { await Promise.all([false, true, false].map(async (isCanceled) => await run({ isCanceled }))); }
      main();`,
  });
  const next = lastLine((await runCliHere(cwd, 'run', '--deep', 'app.cjs')).stderr);
  expect((await runCliHere(cwd, 'why', /@\d+/.exec(next)[0])).stdout).toMatch(/^jobs\/index.js:2, .*job.isCanceled = true/);
});

it('why names a default value, an old value, and the last of a chain of callbacks', async () => {
  const source = `const options = {}, bills = { a: 1 }, keyOf = () => 'a'; options.fee = undefined;
    const { fee = 7 } = options;
    console.log('fee', fee);
    bills[keyOf()] += fee;
    console.log('bill', bills.a);
    let last = 0;
    function step(at, done) { last = at; setImmediate(at < 3 ? step : done, at + 1, done); }
    async function main() { await new Promise((done) => step(1, done)); console.log('last', last); }
    main();`;
  const { cwd, trace } = await recordSource('steps.mjs', source, ['--deep']);
  const why = async (text) => (await runCliHere(cwd, 'why', trace, '--output', text)).stdout;
  expect(await why('fee')).toContain('It comes from the code at steps.mjs:2');
  expect(await why('bill')).toContain('from its old value and fee = 7');
  expect(await why('last')).toMatch(/step\(3, [^)]*\) ran last = 3/);
});

it('gives probes only to the concurrent files of an indirect package, and why leads to the others', async () => {
  const cwd = writeFiles(realpathSync(makeFolder()), {
    'node_modules/sums/index.js': "exports.double = require('./double.js'); exports.later = async (value) => value;",
    'node_modules/sums/double.js': 'module.exports = function double(value) { const twice = value * 2; return twice; };',
    'node_modules/kit/index.js': `const sums = require('sums');
      exports.price = (units) => { const base = units + 1; const total = sums.double(base); return total; };`,
    'app.mjs': "import kit from 'kit'; const price = kit.price(2); console.log('price', price);",
  });
  const run = async (...options) => {
    await runCliHere(cwd, 'run', '--quiet', '--deep', '--out', 'a.ctrace', ...options, 'app.mjs');
    const files = valueLogOf(loadTrace(`${cwd}/a.ctrace`).trace).files.map(pathInPackage);
    return { files, answer: JSON.parse((await runCliHere(cwd, 'why', '--json', 'a.ctrace', '--output', 'price')).stdout) };
  };

  const usual = await run();
  expect(usual.files).toEqual(expect.arrayContaining(['kit/index.js', 'sums/index.js']));
  expect(usual.files).not.toContain('sums/double.js');
  expect(usual.answer.limit).toEqual({
    message: expect.stringContaining('a file of the package sums that was not instrumented'),
    option: expect.stringMatching(/^--include .*sums/),
  });

  const included = await run('--include', 'node_modules/sums');
  expect(included.answer.limit).toBeUndefined();
  expect(included.answer.origins.map(({ place }) => place?.file)).toContainEqual(expect.stringMatching(/double.js$/));
});

it('takes a timer for concurrency unless its file is large, and why does not guess who has changed an object', async () => {
  const timer = 'exports.delay = (then) => { const ms = 1; setTimeout(then, ms); };';
  const cwd = writeFiles(realpathSync(makeFolder()), {
    'node_modules/sums/index.js': `require('./timer.js'); ${timer} exports.add = (order) => { order.total += 42; }; // ${'x'.repeat(30_000)}`,
    'node_modules/sums/timer.js': timer,
    'node_modules/kit/index.js': `const sums = require('sums');
      exports.price = (units) => { const order = { total: units }; sums.add(order); return order.total; };`,
    'app.mjs': "import kit from 'kit'; const price = kit.price(2); console.log('price', price);",
  });
  await runCliHere(cwd, 'run', '--quiet', '--deep', '--out', 'a.ctrace', 'app.mjs');
  const files = valueLogOf(loadTrace(`${cwd}/a.ctrace`).trace).files.map(pathInPackage);
  expect(files.filter((file) => file?.startsWith('sums'))).toEqual(['sums/timer.js']);
  expect((await runCliHere(cwd, 'why', 'a.ctrace', '--output', 'price')).stdout).toContain('by unrecorded code');
});

describe('why after --deep', () => {
  let cwd = '';
  const why = async (...args) => JSON.parse((await runCliHere(cwd, 'why', '--json', ...args)).stdout).origins;
  beforeAll(async () => {
    cwd = writeFiles(realpathSync(makeFolder()), {
      'node_modules/kit/native.js': "try { require('missing'); } catch (error) { throw error; }",
      'node_modules/kit/index.js': `try { require('./native.js'); } catch {}
        exports.mix = (into, from) => { for (const key in from) into[key] = from[key]; return into; };
        exports.Line = class Line { async use(id) { this.user = id; await new Promise((wake) => setImmediate(wake)); } };`,
      'app.mjs': `import kit from 'kit'; import fs from 'node:fs/promises';
        const plan = { rate: 1 }, line = new kit.Line();
        async function bill(id, own) {
          const terms = kit.mix(plan, own);
          await line.use(id);
          console.log('rate', id, terms.rate);
          console.log('line', id, line);
        }
        await Promise.all([bill(1, {}), bill(2, { rate: 5 })]);
        const list = 'list-of-items.txt', other = 'another-file.txt', gate = Promise.withResolvers(), read = Promise.withResolvers();
        await fs.writeFile(list, 'a');
        async function extend() { const old = await fs.readFile(list, 'utf8'); read.resolve(); await gate.promise;
          await fs.writeFile(list, old + 'b'); }
        extend(); await read.promise; await fs.writeFile(other, 'c'); gate.resolve();`,
    });
    await runCliHere(cwd, 'run', '--quiet', '--deep', 'app.mjs');
  });

  it("starts at the user's call of the package that has written", async () =>
    expect((await why('--output', 'rate 1'))[0].place).toMatchObject({ file: expect.stringMatching(/app.mjs$/), line: 4 }));

  const anomalies = ['overwritten', 'interleaved', 'late', 'overtaken', 'shared', 'appeared'];

  it.each([
    ["a package's bookkeeping for a race, or its failed import for a reason", ['--output', 'line 1']],
    ['the write of another file for a lost update', ['app.mjs:13']],
  ])('does not take %s', async (_, question) => {
    const kinds = (await why(...question)).map(({ kind }) => kind);
    expect(kinds).not.toEqual([]);
    expect(kinds.filter((kind) => anomalies.includes(kind))).toEqual([]);
  });
});

it('records the packages whose names the program computes', async () => {
  const files = {
    'node_modules/chosen/index.js': 'let total = 0; exports.add = () => total++;',
    'node_modules/joined/index.js': 'let total = 0; exports.add = () => total++;',
    'app.mjs': `(await import(process.env.UNSET ? 'other' : 'chosen')).add();
      const name = ['join', 'ed'].join('');
      (await import(name)).add();`,
  };
  const { trace } = await record(['--deep', 'app.mjs'], { node: process.execPath, cwd: writeFiles(realpathSync(makeFolder()), files) });
  expect(valueLogOf(loadTrace(trace).trace)!.files.join()).toMatch(/chosen.index\.js.*joined.index\.js/);
});
