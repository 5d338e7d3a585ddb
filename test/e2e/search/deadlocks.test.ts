// A run with a deadlock or other stuck calls has failed, whatever its exit code.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';
import { recordSource } from '../support/record.ts';

const gate = `const { stat } = require('node:fs/promises');
class Gate {
  #line = [];
  #isTaken = false;
  async acquire() { if (this.#isTaken) await new Promise((pass) => this.#line.push(pass)); this.#isTaken = true; }
  release() { const pass = this.#line.shift(); if (pass) pass(); else this.#isTaken = false; }
}
const gates = [new Gate(), new Gate()];
let crossed = 0;
async function cross(from, detours) {
  while (detours-- > 0) await stat('.');
  await gates[from].acquire();
  await stat('.');
  await gates[(from + 1) % gates.length].acquire();
  crossed++;
  gates[(from + 1) % gates.length].release();
  gates[from].release();
}
`;
const deadlock = /^Deadlock: 2 calls of cross wait for each other at .*app\.cjs:14/;

async function explore(code: string, ...options: string[]) {
  const cwd = makeFolder({ 'app.cjs': gate + code });
  const { stdout, code: exitCode } = await launchHere(cwd, ['explore', '--json', '--out=a.schedule.json', ...options, 'app.cjs']);
  return { cwd, exitCode, report: JSON.parse(stdout) };
}

it('finds the order in which a program deadlocks and exits with 0, and replays it', async () => {
  const { cwd, exitCode, report } = await explore('cross(0, 0); cross(1, 2);', '--jobs=1');
  expect(report).toMatchObject({ kind: 'failure', failure: { error: expect.stringMatching(deadlock) } });
  expect(report.failure.timelines).toMatchObject({ failing: expect.any(String), passing: expect.any(String) });
  expect(exitCode).toBe(1);

  for (const options of [[], ['--trace=a.ctrace']]) {
    const replayed = await launchHere(cwd, ['replay', ...options, 'a.schedule.json']);
    expect(replayed).toMatchObject({ code: 1, stderr: expect.stringContaining('The same failure, in the same order: Deadlock: 2 calls') });
  }
});

it('does not say that a program which always deadlocks passes without the scheduler', async () => {
  const { report } = await explore('cross(0, 0); cross(1, 0);', '--runs=2', '--no-timeline');
  expect(report).toMatchObject({
    kind: 'alwaysFails',
    error: expect.stringMatching(deadlock),
    passesUnscheduled: false,
    hasDeadlock: true,
  });
});

it('names the deadlock behind an assertion at the exit', async () => {
  const atExit = "cross(0, 0); cross(1, 0); process.on('exit', () => require('node:assert').equal(crossed, 2));";
  const { cwd, report } = await explore(atExit, '--runs=1', '--no-timeline');
  expect(report.error).toMatch(deadlock);
  expect(report.error).toContain('AssertionError');
  expect((await launchHere(cwd, ['replay', 'a.schedule.json'])).stderr).toContain('The same failure, in the same order: Deadlock');
});

it('finds a deadlock that a timer ends with process.exit(0)', async () => {
  const { report } = await explore('cross(0, 0); cross(1, 0); setTimeout(() => process.exit(0), 2500);', '--runs=1');
  expect(report).toMatchObject({ kind: 'alwaysFails', error: expect.stringMatching(deadlock) });
});

it('finds such a deadlock if the start of the program takes longer than its timer', async () => {
  const slowStart = "require('node:crypto').pbkdf2Sync('', '', 4e6, 32, 'sha256');";
  const { report } = await explore(`${slowStart} cross(0, 0); cross(1, 0); setTimeout(() => process.exit(0), 700);`, '--runs=1');
  expect(report).toMatchObject({ kind: 'alwaysFails', error: expect.stringMatching(deadlock) });
});

it('finds a deadlock that the next callback ends with process.exit(0)', async () => {
  const code = `async function swap(at) { await gates[at].acquire(); await gates[1 - at].acquire(); gates[1 - at].release(); gates[at].release(); }
    swap(0); swap(1); setImmediate(() => process.exit(0));`;
  const { report } = await explore(code, '--runs=1');
  expect(report).toMatchObject({ kind: 'alwaysFails', error: expect.stringMatching(/^Deadlock: 2 calls of swap/) });
});

it('finds a deadlock of locks that functions have chosen', async () => {
  const code = `const other = (at) => 1 - at;
    async function swap(at) { await gates[at].acquire(); await gates[other(at)].acquire(); gates[other(at)].release(); gates[at].release(); }
    swap(0); swap(1);`;
  const { report } = await explore(code, '--runs=1');
  expect(report).toMatchObject({ kind: 'alwaysFails', error: expect.stringMatching(/^Deadlock: 2 calls of swap/) });
});

it('does not pass a run without a doubt if it exits as soon as its calls wait for each other', async () => {
  const exitAtOnce = `let requests = 0;
    const { acquire } = Gate.prototype;
    Gate.prototype.acquire = function () { if (++requests === 4) queueMicrotask(() => process.exit(0)); return acquire.call(this); };`;
  const { report } = await explore(`${exitAtOnce} cross(0, 0); cross(1, 0);`, '--runs=1', '--no-timeline');
  // On a busy machine, the calls wait long enough for the rule.
  expect(report.error ?? JSON.stringify(report.doubts)).toMatch(/^Deadlock: 2 calls|may be a deadlock.*app\.cjs:14/);
});

it.each([
  ['no further run if nothing is left waiting', 'cross(0, 0); cross(0, 1);', 2, undefined],
  [
    'one further run if a consumer is idle',
    'cross(0, 0); (async () => { for (;;) console.log(await new Promise(() => {})); })();',
    3,
    { runs: 2, places: ['app.cjs:19'] },
  ],
])('passes with %s', async (_, code, starts, leftWaiting) => {
  const log = join(makeFolder(), 'starts');
  const { exitCode, report } = await explore(`${code} require('node:fs').appendFileSync(${JSON.stringify(log)}, '.');`, '--runs=2');
  expect([exitCode, report.kind]).toEqual([0, 'noFailure']);
  expect(report.leftWaiting).toEqual(leftWaiting);
  expect(readFileSync(log, 'utf8')).toHaveLength(starts);
});

it('calls no valueOf of the program for the index of a lock, and records ranOutOfWork before an error at the exit', async () => {
  const code = `let calls = 0;
    void cross({ valueOf: () => (calls++, 0), toString: () => '0' }, 0);
    process.on('exit', () => { throw new Error(\`\${calls} calls\`); });`;
  const { trace, stderr } = await recordSource('app.cjs', gate + code, ['--level=full'], { node: process.execPath });
  expect(stderr).toContain('Error: 2 calls');
  expect(observationsOf(loadTrace(trace).trace, 'ranOutOfWork')).toHaveLength(1);
});

const searchAll = (code: string, ...options: string[]) =>
  launchHere(makeFolder({ 'app.cjs': gate + code }), ['explore', '--all', '--no-timeline', ...options, 'app.cjs']);

it.each([
  [
    'a function that util.throttle limits',
    `const crawl = require('node:util').throttle(visit, 100, 1, { concurrency: 1 });
    async function visit(depth) { if (depth === 0) await follow(); }
    async function follow() { await crawl(1); }
    crawl(0);`,
  ],
  [
    'locks that using releases',
    `const guardOf = (gate) => ({ async lock() { await gate.acquire(); return { [Symbol.dispose]: gate.release.bind(gate) }; } });
    async function swap(a, b) { using first = await a.lock(); using second = await b.lock(); }
    const [left, right] = gates.map(guardOf);
    swap(left, right); swap(right, left);`,
  ],
])('fails for a deadlock of %s', async (_, code) => {
  expect(await searchAll(code)).toMatchObject({ code: 1, stdout: expect.stringContaining('Deadlock: ') });
});

const releasedByCallback =
  'async function take(on) { await gates[0].acquire(); on(() => gates[0].release()); } take(Boolean); take(Boolean);';

it('says first that it has not checked a silenced wait for a lock that a callback releases', async () => {
  const code = `// trace-concurrency-ignore resource-exhausted\n${releasedByCallback}`;
  const { stdout, code: exitCode } = await searchAll(code, '--fail-on=doubt');
  expect(stdout).toMatch(/^Not checked for a deadlock: .* app\.cjs:20\./);
  expect(stdout).not.toContain('All orders');
  expect(exitCode).toBe(1);
});

it.each([
  [
    'another function releases',
    'async function take() { await gates[0].acquire(); } const give = () => gates[0].release(); take(); take();',
  ],
  ['a callback releases', releasedByCallback],
  ['runs an unknown job', 'const lock = { withLock: () => new Promise(() => {}) }; (async (job) => { await lock.withLock(job); })();'],
  [
    'is a closure',
    `const createSeat = (queue = [], isFree = true) => async () => {
      if (!isFree) await new Promise((sit) => queue.push(sit));
      isFree = false;
      return { async [Symbol.asyncDispose]() { isFree = queue.length === 0; queue.shift()?.(); } };
    };
    const seats = [createSeat(), createSeat()];
    async function swap(near, far) { await using own = await near(); await stat('.'); await using other = await far(); }
    swap(...seats); swap(...seats.toReversed());`,
  ],
])('fails for a wait that never ends at a lock that %s', async (_, code) => {
  expect(await searchAll(code)).toMatchObject({ code: 1, stdout: expect.stringMatching(/never settled|[Cc]alls are blocked/) });
});

it.each([
  [
    'its listener comes too late',
    `const bell = new (require('node:events'))();
    (async () => { await stat('.'); await new Promise((wake) => bell.once('ring', wake)); })();
    setTimeout(() => bell.emit('ring'), 50);`,
    'emitted before the listener was added',
  ],
  [
    'it skips a callback in a late order',
    `const order = [];
    for (const name of 'abc') setTimeout(() => { if (order.push(name) === 3) store(order.join(''), () => {}); });
    function store(text, done) { if (text === 'cba') return; setImmediate(() => done(null)); }`,
    'without calling done',
  ],
  [
    'it misses the wake-up of a loop',
    `let wake;
    (async () => { await stat('.'); for (;;) { const woken = await new Promise((resolve) => { wake = resolve; }); if (woken) break; } })();
    setTimeout(() => wake?.(true), 50);`,
    'never settled',
  ],
])('fails the order in which a call is stuck because %s, and replays it', async (_, code, error) => {
  const { cwd, report } = await explore(code, '--all', '--no-timeline', '--for=10m');
  expect(report.outcomes.map(({ ending }) => ending)).toEqual(['stuck', 'passed']);
  expect(report.failure.error).toContain(error);
  expect((await launchHere(cwd, ['replay', 'a.schedule.json'])).stderr).toContain('The same failure, in the same order');
});

const alwaysStuck = 'async function idle() { await new Promise(() => {}); } idle();';

it.each([
  [
    'a promise',
    `${alwaysStuck}
    let wake; stat('.').then(async () => { await new Promise((resolve) => { wake = resolve; }); });
    stat('..').then(() => stat('..')).then(() => wake?.());`,
    /never settled.*app\.cjs:20/,
  ],
  [
    'a callback',
    `let isOpen = false; stat('.').then(() => { isOpen = true; });
    function store(mayWrite, done) { if (!mayWrite) return; setImmediate(() => done(null)); }
    stat('..').then(() => stat('..')).then(() => store(isOpen, () => console.log('stored')));`,
    /without calling done/,
  ],
])('finds the delay that leaves %s stuck, with its timelines, and replays it', async (_, code, error) => {
  const { cwd, exitCode, report } = await explore(code, '--jobs=1');
  expect([exitCode, report.failure?.error]).toEqual([1, expect.stringMatching(error)]);
  expect(report.failure.timelines).toMatchObject({ failing: expect.any(String), passing: expect.any(String) });
  expect((await launchHere(cwd, ['replay', 'a.schedule.json'])).stderr).toContain('The same failure, in the same order');
});

it('names a call as not checked if it never settles without delays either', async () => {
  const { exitCode, report } = await explore(`cross(0, 0); cross(0, 1); ${alwaysStuck}`, '--runs=3');
  expect([exitCode, report.leftWaiting]).toEqual([0, undefined]);
  expect(JSON.stringify(report.doubts)).toMatch(/Not checked: calls never settled.*app\.cjs:19/);
});

it('passes a call that never settles if a comment silences that finding', async () => {
  const code = `// trace-concurrency-ignore never-settled\n${alwaysStuck}`;
  const { stdout, code: exitCode } = await searchAll(code, '--fail-on=doubt');
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining('Outcomes in which calls are left waiting: 1.')]);
});

it('has no doubt about a consumer that waits for its next item', async () => {
  const code = `const jobs = { take: () => new Promise(() => {}) };
    (async () => { for (;;) { const job = await jobs.take(); job.release(); } })();`;
  expect(await searchAll(code, '--fail-on=doubt')).toMatchObject({ code: 0, stdout: expect.stringMatching(/^All orders were tried/) });
});

it('fails the order in which a permit is not released', async () => {
  const code = `let isLate = false; setTimeout(() => { isLate = true; }, 50);
    async function use() { await gates[0].acquire(); await stat('.'); if (isLate) return; gates[0].release(); }
    use(); use();`;
  expect(await searchAll(code)).toMatchObject({ code: 1, stdout: expect.stringContaining('never released') });
});

const feed = `const feed = new (require('node:stream').PassThrough)(); let isOn = false;
  setTimeout(() => { isOn = true; feed.write('a'); }); setTimeout(() => { if (isOn) feed.end(); }, 50);`;

it.each([
  ['code follows its loop', "(async () => { for await (const _ of require('node:events').on(process, 'x')); console.log('end'); })();"],
  ['another order ends its loop', `${feed} (async () => { for await (const part of feed) console.log(part.length); })();`],
  [
    'its callback starts it again',
    'let put; function next() { new Promise((take) => { put = take; }).then(() => next()); } next(); put();',
  ],
  ['it calls itself', 'const next = async () => { console.log(await new Promise(() => {})); next(); }; next();'],
  ['it has returned a pending promise', 'async function send() { return new Promise(() => {}); } send();'],
  [
    'its loop has an exit',
    `let left = 2; const send = () => new Promise((done) => --left && done());
      (async () => { while (true) { await send(); if (left === 0) return; } })();`,
  ],
])('neither fails nor clears a waiting consumer if %s', async (_, code) => {
  expect(await searchAll(code)).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^Not all orders.*may be stuck rather than idle/s),
  });
});
