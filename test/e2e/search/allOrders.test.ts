// `explore --all`, and the outcomes of every search. Long because its tables have a small program for each kind of state.

import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { replayRun } from '../../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { scheduleSearchReport } from '../../../src/report/scheduleSearch.ts';
import { translateText } from '../../../src/text/translate.ts';
import { decidingOrderOf } from '../../../src/viewmodel/own/decidingOrder.ts';
import { commandLine, makeFolder, start } from '../../unit/cli/commandLine.ts';
import { writeFiles } from '../projects/project.ts';
import { launchHere } from '../support/launchHere.ts';

const sleep = 'const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));\n';

async function explore(files: Record<string, string>, ...options: string[]) {
  const cwd = makeFolder(files);
  const { stdout, code } = await launchHere(cwd, ['explore', '--json', ...options, Object.keys(files)[0]]);
  const report = JSON.parse(stdout);
  const outcomes = report.outcomes.map(({ output, ending }) => `${output.join(' ')}: ${ending}`);
  return { cwd, code, report, outcomes, doubts: report.doubts.map((doubt) => translateText(doubt)) };
}

const exploreAll = (source: string, ...options: string[]) =>
  explore({ 'app.cjs': source }, '--all', '--no-timeline', '--for=10m', ...options);

const lostUpdate = `import assert from 'node:assert';
async function sleep(ms: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
}
let stock = 2;
async function sell(name: string, afterMs: number): Promise<void> {
  await sleep(afterMs);
  const seen = stock;
  await sleep(Math.floor(Math.random() * 3));
  stock = seen - 1;
}
await Promise.all([sell('ann', 1), sell('bob', 40)]);
console.log(stock);
assert.equal(stock, 0);`;

it('names the calls of a lost update, with their arguments and their lines in TypeScript', async () => {
  const { report, outcomes } = await explore({ 'app.mts': lostUpdate }, '--all', '--for=10m');
  expect({ outcomes, isComplete: report.isComplete }).toEqual({ outcomes: ['1: failed', '0: passed'], isComplete: true });
  expect(translateText(report.failure.story.sentence)).toMatch(
    /^It fails when sell\('\w+', \d+\) goes on \(app.mts:7\) before sell\('\w+', \d+\) goes on \(app.mts:9\)\.$/,
  );
});

it('finds a lost update that needs a long sleep to end first, and replays each outcome', async () => {
  const files = { 'app.mjs': stripTypeScriptTypes(lostUpdate) };
  const { cwd, code, report, outcomes } = await explore(files, '--all', '--no-timeline', '--for=10m');
  expect({ code, outcomes, isComplete: report.isComplete }).toEqual({ code: 1, outcomes: ['1: failed', '0: passed'], isComplete: true });

  for (const { schedule, output } of report.outcomes) {
    expect(JSON.parse(readFileSync(schedule, 'utf8')).version).toBe(11);
    const { stdout, stderr } = await launchHere(cwd, ['replay', schedule]);
    expect([stdout.split('\n')[0], stderr]).toEqual([output[0], expect.stringContaining('in the same order')]);
  }
});

it('gives lanes to the call that fails and to the one that is too late, and keeps arguments out of what gets shared', async () => {
  const source = `const pause = () => require('node:timers/promises').setTimeout(1);
let wake;
let isOpen = false;
async function guest() { await new Promise((resolve) => { wake = resolve; }); if (!isOpen) throw new Error('closed'); }
async function bell(pin) { await pause(); wake(); }
async function door(pin) { await pause(); isOpen = true; }
guest(); door('k7391'); bell('k7392');`;
  const { failure } = (await explore({ 'app.cjs': source }, '--all', '--for=10m')).report;
  expect(translateText(failure.story.sentence)).toMatch(/bell\('k7392'\) wakes guest.* before door\('k7391'\) goes on/);

  const { failing, html } = failure.timelines;
  const trace = replayRun(failing, readRecordedRun(failing));
  const { calls, notes } = decidingOrderOf(trace);
  expect(calls.map(({ tasks }) => trace.strings[trace.tasks.name[tasks[0]]])).toEqual(['bell', 'door', 'guest']);
  expect(notes.map(({ text }) => text)).toEqual(['bell wakes guest (app.cjs:5)']);
  expect([failure.file, html].filter((path) => readFileSync(path, 'utf8').includes('k739'))).toEqual([]);
});

it('says that all orders were tried, and tries independent steps once', async () => {
  const source = `${sleep}async function count(name) { let n = 0; await sleep(1); n++; await sleep(1); console.log(name); }
count('a'); count('b');`;
  const { stdout, code } = await launchHere(makeFolder({ 'app.cjs': source }), ['explore', '--all', 'app.cjs']);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^All orders were tried: 2 outcomes, and none fails\.\nThat took 2 runs .*a\s+sleep\s+may\s+take\s+any\s+time/s);
  expect(stdout).toContain('1. prints “a” “b”, and passes\n  2. prints “b” “a”, and passes');
});

it('tells a deadlock, and a call that never settles, from a run that passes', async () => {
  const { outcomes, code, report } = await exploreAll(`${sleep}let wake;
let isOpen = false;
async function first() { await sleep(1); isOpen = true; if (wake) await b; }
async function second() { await sleep(1); if (isOpen) return; await a; }
async function third() { await sleep(1); if (!isOpen) await new Promise((resolve) => { wake = resolve; }); }
const a = first();
const b = second();
third();`);
  expect({ code, outcomes }).toEqual({ code: 1, outcomes: [': deadlock', ': stuck', ': passed'] });
  expect(scheduleSearchReport(report)[0].map(({ text }) => text)).toContain('All orders were tried: 3 outcomes, and 2 fail.');
});

it.each([
  [
    'runs an immediate of a file’s callback before its timer',
    "require('fs').stat('.', () => { setTimeout(console.log, 0, 't'); setImmediate(console.log, 'i'); });",
    ['i t: passed'],
  ],
  [
    'runs a timer and an immediate of the script in both orders',
    "setTimeout(console.log, 0, 't'); setImmediate(console.log, 'i');",
    ['i t: passed', 't i: passed'],
  ],
  [
    'tries a timer before it is cleared',
    "const late = setTimeout(console.log, 5000, 'late'); setTimeout(() => clearTimeout(late), 1);",
    ['late: passed', ': passed'],
  ],
  [
    'tries the other callbacks before an exit',
    "setTimeout(() => process.exit(), 1); setTimeout(console.log, 2, 'a');",
    ['a: passed', ': passed'],
  ],
  [
    'reads a file before and after a write',
    "const fs = require('fs'); fs.stat('a', (error) => console.log(Boolean(error))); fs.mkdir('a', () => {});",
    ['false: passed', 'true: passed'],
  ],
  [
    'has no doubt about two reads at once, or about a write before them',
    "const fs = require('fs'); fs.writeFileSync('a', '1'); fs.stat('a', () => {}); console.log(fs.existsSync('a'));",
    ['true: passed'],
  ],
  ['shows what a program says before it exits', "console.error('no'); process.exitCode = 1;", ['no: failed']],
])('%s', async (_, source, expected) => {
  const { outcomes, report } = await exploreAll(source);
  expect({ outcomes, isComplete: report.isComplete }).toEqual({ outcomes: expected, isComplete: true });
});

it.each([
  [
    'a random number decides',
    'setTimeout(() => console.log(Math.random() < 2));',
    'uses random numbers for more than the length of a sleep',
  ],
  [
    'the length of a sleep is printed',
    `${sleep}(async () => { const ms = Math.random(); await sleep(ms); console.log(ms); })();`,
    'uses random numbers',
  ],
  ['a default is random and printed', 'const show = (n = Math.random()) => console.log(n); setTimeout(() => show());', 'uses random'],
  ['a default uses a random argument', 'const f = (n, isLow = n < 1) => isLow; f(Math.random());', 'uses random'],
  ['a random argument comes with a default', 'const f = (n, m = Math.PI) => n < m; f(Math.random());', 'uses random'],
  ['a class with fields gets a random number', 'class A { a = 1; constructor(n) { n < 1; } } new A(Math.random());', 'uses random'],
  ['`arguments` has a random number', 'function f() { return arguments[0] < 1; } f(Math.random());', 'uses random'],
  ['`eval` reads a random number', "function f(n) { return eval('n < 1'); } f(Math.random());", 'uses random'],
  ['a generator gets a random number', 'function* f(n) { n < 1; } const g = f(Math.random()); g.next();', 'uses random'],
  ['node:crypto draws', "require('crypto').randomUUID();", 'uses random numbers'],
  [
    'a write is not awaited',
    "const fs = require('fs'); fs.writeFile('a', '1', () => {});\nfs.existsSync('a');",
    'under way, which may take effect at any moment: app.cjs:2',
  ],
  ['a read is not awaited', "const fs = require('fs'); fs.stat('a', () => {}); fs.writeFileSync('a', '1');", 'under way'],
  ['it exits during a write', "const fs = require('fs'); fs.mkdir('a', () => {}); fs.existsSync('a'); process.exit();", 'under way'],
  [
    'a module is loaded during a write',
    "const fs = require('fs'); fs.writeFileSync('a.json', '1'); fs.unlink('a.json', () => {}); require('./a.json');",
    'under way',
  ],
  [
    'the pool fills a buffer',
    "const fs = require('fs'); fs.read(fs.openSync(__filename), { buffer: Buffer.alloc(1) }, () => {});",
    'one of the program’s buffers',
  ],
  ['the pool compresses a buffer', "require('zlib').deflate(Buffer.alloc(1), () => {});", 'one of the program’s buffers'],
  ['a timer is unreferenced', 'setTimeout(() => {}, 1).unref();', 'unreferenced timer'],
  ['a server listens', "const server = require('net').createServer().listen(0, '127.0.0.1', () => server.close());", 'also uses: listen'],
  ['a process is started', "require('child_process').execFileSync(process.execPath, ['-e', '']);", 'also uses'],
  ['a run never ends', 'let n = 0; setInterval(() => n++, 1);', 'a run did not end'],
  ['the last match is read', "/(a)/.test('a');\nsetTimeout(() => RegExp.$1);", 'which the search itself changes: app.cjs:2'],
  [
    'a loop polls and counts',
    `${sleep}let isBusy = true; let tries = 0; sleep(1).then(() => { isBusy = false; });\n(async () => { while (isBusy) await sleep(++tries); })();`,
    'at most 3 passes in a row while other callbacks waited: app.cjs:3',
  ],
  [
    'a loop only seems to poll',
    `${sleep}(async () => { for (const {} of [1, 1, 1, 1]) await sleep(1); })();`,
    'moved on by itself, so not all orders of its passes were tried: app.cjs:2',
  ],
])('does not claim all orders if %s', async (_, source, doubt) => {
  const { report, doubts } = await exploreAll(source);
  expect({ isComplete: report.isComplete, doubts }).toEqual({ isComplete: false, doubts: [expect.stringContaining(doubt)] });
});

it('takes a cache in node_modules for a real file, also if a package writes it', async () => {
  const files = {
    'app.cjs': `${sleep}for (const name of 'ab') sleep(1).then(() => console.log(name, require('keeper').keep()));`,
    'node_modules/keeper/index.js': "exports.keep = () => require('fs').mkdirSync('node_modules/.cache', { recursive: true });",
  };
  const cwd = makeFolder();
  writeFiles(cwd, files);
  const { code, stderr } = await launchHere(cwd, ['explore', '--all', 'app.cjs']);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(/--allow \S*\.cache/) });
});

it("no run sees an earlier one through a temporary file that is named like a tool's cache", async () => {
  const { outcomes } = await explore(
    {
      'app.cjs': `${sleep}const fs = require('fs');
const file = require('os').tmpdir() + '/jest-notes';
if (fs.existsSync(file)) console.log('seen');
fs.writeFileSync(file, '');
for (const name of 'ab') sleep(1).then(() => console.log(name));`,
    },
    ...['--all', '--no-timeline', '--jobs=1'],
  );
  expect(JSON.stringify(outcomes)).not.toContain('seen');
  expect(outcomes).toHaveLength(2);
});

it('needs one run for tasks that share nothing', async () => {
  const { outcomes, report } = await exploreAll(`const { readFile, writeFile } = require('fs/promises');
const sleep = require('util').promisify(setTimeout);
async function task(name) { await sleep(1); await writeFile(name, name); return readFile(name, 'utf8'); }
Promise.all(['a', 'b', 'c'].map(task)).then((all) => Promise.allSettled(all.map(task)).then(() => console.log(all.join())));`);
  expect({ outcomes, runs: report.runs, isComplete: report.isComplete }).toEqual({
    outcomes: ['a,b,c: passed'],
    runs: 1,
    isComplete: true,
  });
});

it.each([
  [
    'a microtask of an input runs beside what follows',
    'const late = () => void Promise.resolve().then().then().then().then(() => { n = 1; });',
    'sleep(1).then(late), sleep(1)',
    '',
  ],
  [
    'what follows clears a timer of an input',
    'let timer;',
    'sleep(1), sleep(1).then(() => { timer = setTimeout(() => { n = 1; }); })',
    'clearTimeout(timer);',
  ],
])('tries the inputs of Promise.all in both orders if %s', async (_, shared, inputs, first) => {
  const { outcomes } = await exploreAll(`${sleep}let n = 0; ${shared}\nPromise.all([${inputs}]).then(() => { ${first} console.log(n); });`);
  expect(outcomes).toEqual(['0: passed', '1: passed']);
});

it('understands the default of a parameter, also a random one for a sleep', async () => {
  const source = `const sleep = (ms = Math.random() * 10) => new Promise((resolve) => setTimeout(resolve, ms));
let isBusy = true; sleep().then(() => { isBusy = false; });
(async () => { while (isBusy) await sleep(); console.log('a'); })();`;
  expect(await exploreAll(source)).toMatchObject({ outcomes: ['a: passed'], doubts: [] });
});

it('lets a loop that polls wait, and names the line of a livelock', async () => {
  const { outcomes, report, code } = await exploreAll(`${sleep}const wants = [false, false];
async function enter(me) {
  await sleep(1); wants[me] = true; await sleep(1);
  while (wants[1 - me]) await sleep(Math.random() * 5);
  wants[me] = false;
}
Promise.all([enter(0), enter(1)]).then(() => console.log('both'));`);
  expect({ code, outcomes, isComplete: report.isComplete }).toEqual({
    code: 1,
    outcomes: [': livelock', 'both: passed'],
    isComplete: true,
  });
  expect(report.failure.error).toMatch(/^Livelock: a loop keeps polling at app.cjs:5,/);
});

it.each([
  ['an interval', 'const timer = setInterval(() => { if (isReady) { clearInterval(timer); console.log("a"); } }, 1);'],
  ['immediates', '(async () => { while (!isReady) await new Promise(setImmediate); console.log("a"); })();'],
  ['a file', '(async () => { while (await fs.promises.access("f").catch(() => true)) await sleep(1); console.log("a"); })();'],
])('completes the search of a loop that polls with %s', async (_, loop) => {
  const start = `${sleep}const fs = require('fs'); let isReady = false; fs.mkdir('f', () => { isReady = true; });`;
  const { outcomes, doubts } = await exploreAll(`${start}\n${loop}`);
  expect({ outcomes, doubts }).toEqual({ outcomes: ['a: passed'], doubts: [] });
});

it('does not take a loop that ends by itself for one that polls', async () => {
  const { outcomes, doubts } = await exploreAll(`${sleep}const ones = () => [1, 1, 1, 1, 1];
(async () => {
  for (let i = 0; i < 5; i++) await sleep(1);
  for (const one of ones()) await sleep(one);
  for await (const one of ones()) await sleep(one);
  for (const list = ones(); list.pop(); ) await sleep(1);
  await ones().reduce((chain) => chain.then(() => sleep(1)), Promise.resolve());
  console.log('a');
})();
sleep(1).then(() => console.log('b'));`);
  expect({ outcomes, doubts }).toEqual({ outcomes: ['a b: passed', 'b a: passed'], doubts: [] });
});

it('tells errors apart by their numbers, unless these vary under one order', async () => {
  const failWith = (text) => exploreAll(`let n = 100; setTimeout(() => { n = 250; }); setTimeout(() => { throw new Error(${text}); });`);
  expect((await failWith("'balance ' + n")).report.outcomes.map(({ error }) => error)).toEqual([
    'Error: balance 100',
    'Error: balance 250',
  ]);
  const { report } = await failWith("'process ' + process.pid + ' has ' + n");
  expect(report.outcomes).toMatchObject([{ isErrorVarying: true, runs: 2 }]);
});

it('continues from its saved state, but not after a change of the program', async () => {
  const { cwd, report } = await exploreAll(`${sleep}for (const name of 'abc') sleep(1).then(() => console.log(name));`, '--runs=2');
  const goOn = () => launchHere(cwd, ['explore', '--all', '--json', '--continue', report.state, 'app.cjs']);
  const { isComplete, runs, outcomes } = JSON.parse((await goOn()).stdout);
  expect([report.isComplete, isComplete, runs, outcomes.length]).toEqual([false, true, 6, 6]);
  appendFileSync(join(cwd, 'app.cjs'), '\n');
  expect(await goOn()).toMatchObject({ code: 2, stderr: expect.stringContaining('a file of the project has changed') });
});

it('does not continue after a change of a file above the current folder', async () => {
  const source = "require('../lib.cjs'); for (const name of 'abc') setTimeout(() => console.log(name));";
  const project = makeFolder({ 'package.json': '{}', 'lib.cjs': '' });
  mkdirSync(join(project, 'app'));
  writeFileSync(join(project, 'app/app.cjs'), source);
  const explore = (...options) => launchHere(join(project, 'app'), ['explore', '--all', '--json', ...options, 'app.cjs']);
  const { state } = JSON.parse((await explore('--runs=2')).stdout);
  appendFileSync(join(project, 'lib.cjs'), '\n');
  expect(await explore('--continue', state)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('a file of the project has changed'),
  });
});

it('prints its result if no file can be saved', async () => {
  const cwd = makeFolder({ 'app.cjs': "setTimeout(() => { throw new Error('late'); });", '.trace-concurrency': '' });
  const { stdout, code } = await launchHere(cwd, ['explore', '--all', 'app.cjs']);
  expect({ code, stdout }).toEqual({ code: 1, stdout: expect.stringMatching(/Error: late.*were not all saved/s) });
  expect(stdout).not.toContain('Replay');
});

it('explains a top-level await that never ends, and does not credit an order with it', async () => {
  const { stdout } = await launchHere(makeFolder({ 'app.mjs': 'await new Promise(() => {});' }), [
    'explore',
    '--all',
    '--no-timeline',
    'app.mjs',
  ]);
  expect(stdout).toMatch(/^The program fails, and it has only one possible order\..*Exit code 13: a top-level await has never ended/s);
});

it('does not take the durations in the report of a test for outcomes', async () => {
  const { report, outcomes } = await exploreAll(`${sleep}require('node:test')('a', () => Promise.all([sleep(1), sleep(2)]));`);
  expect([report.isOutputVarying, outcomes]).toEqual([true, [': passed']]);
});

const chatter = `${sleep}for (const name of 'abcdefgh') sleep(1).then(() => console.log(name));`;

it('says how far it has got at its limit, and which line has kept it from merging orders', async () => {
  const { report, doubts } = await exploreAll(`new AbortController();\n${chatter}`, '--runs=2');
  expect(report).toMatchObject({ isComplete: false, runs: 2 });
  expect(doubts).toEqual([expect.stringContaining('The search stopped early'), expect.stringContaining('the code at app.cjs:1')]);
});

it.skipIf(process.platform === 'win32')('gives what is known after Ctrl+C', async () => {
  const search = start(makeFolder({ 'app.cjs': chatter }), process.execPath, [
    commandLine,
    'explore',
    '--all',
    '--jobs=1',
    '--progress',
    'app.cjs',
  ]);
  search.child.stderr.once('data', () => search.child.kill('SIGINT'));
  const { stdout, code } = await search.ended;
  expect({ code, stdout }).toEqual({ code: 130, stdout: expect.stringMatching(/^Not all orders were tried\. So far: .*1\. prints “/s) });
});

it('lists the outcomes of a search with delays, and offers all orders for a small program', async () => {
  const source = "const { stat } = require('fs'); stat('.', () => console.log('a')); stat('..', () => console.log('b'));";
  const { report, outcomes } = await explore({ 'app.cjs': source }, '--runs=3');
  expect(outcomes).toEqual(['a b: passed', 'b a: passed']);
  expect(report.outcomes[0].runs + report.outcomes[1].runs).toBe(3);
  expect(report).toMatchObject({ fitsAllOrders: true, outcomes: Array(2).fill({ schedule: expect.any(String) }) });
});

it('doubts a search whose threads share memory', async () => {
  const source = "new (require('worker_threads').Worker)('', { eval: true, workerData: new SharedArrayBuffer(4) });";
  const { doubts, report } = await explore({ 'app.cjs': source }, '--runs=1');
  expect(doubts).toContainEqual(expect.stringContaining('The threads may share memory (app.cjs:1)'));
  expect(report.fitsAllOrders).toBe(false);
});

it('reports the columns of the source, and not those of the instrumented code', async () => {
  const lines = ['let n = 1; setTimeout(() => { n *= 2; }, 1);', 'n += 0; setTimeout(() => { if (n === 1) process.exitCode = 1; }, 9);'];
  const { order } = (await exploreAll(lines.join('\n'))).report.failure.story;
  const columns = Array.from(JSON.stringify(order).matchAll(/"column":(\d+)/g), ([, column]) => Number(column));
  expect(columns).toEqual(lines.toReversed().map((line) => line.indexOf('setTimeout') + 1));
});

it.each(['using', 'await using'])(
  'tries a disposal by %s that has no probes both before and after a use of its resource',
  async (keywords) => {
    const { outcomes, doubts } = await exploreAll(`${sleep}const door = { isClosed: false };
    door[Symbol.dispose] = Reflect.set.bind(null, door, 'isClosed', true);
    async function hold() { { ${keywords} held = door; await sleep(1); } await sleep(1); }
    async function look() { await sleep(20); const seen = door.isClosed; await sleep(1); console.log(seen); }
    hold(); look();`);
    expect([outcomes, doubts]).toEqual([['false: passed', 'true: passed'], []]);
  },
);
