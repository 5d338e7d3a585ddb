// Cycles of locks are found right before an exit, and however the program has computed the locks.

import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { wereBlockedAtExit } from '../../../src/analysis/waitGraph/blockedAtExit.ts';
import { never } from '../../../src/analysis/waitGraph/lock.ts';
import { locksOf } from '../../../src/analysis/waitGraph/lockUses.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../support/record.ts';

const mutexes = `class Mutex {
  #line = [];
  #isTaken = false;
  async acquire(timeoutMs) {
    if (this.#isTaken) await new Promise((pass, fail) => { this.#line.push(pass); if (timeoutMs) setTimeout(fail, timeoutMs); });
    this.#isTaken = true;
  }
  release() { const pass = this.#line.shift(); if (pass) pass(); else this.#isTaken = false; }
  runExclusive(job) { return this.acquire.call(this).then(job).finally(() => this.release()); }
}
const forks = [new Mutex(), new Mutex(), new Mutex()];
let calls = 0;
let turn = 0;
const right = (i) => (calls++, (i + 1) % 3);
const rightFork = (i) => forks[right(i)];
const nextFork = () => rightFork(turn++);
const handleOf = (i) => ({ acquire: () => forks[i % 3].acquire(), release() {} });
process.on('exit', () => console.log(calls));
`;

function meal(second: string, { first = 'forks[i]', timeout = '' } = {}): string {
  return `async function eat(i) {
    await ${first}.acquire();
    await ${second}.acquire(${timeout});
    ${second}.release();
    ${first}.release();
  }
  [0, 1, 2].forEach((i) => eat(i));`;
}

async function run(code: string) {
  const recorded = await recordSource('app.cjs', mutexes + code, ['--level=full']);
  const { trace } = loadTrace(recorded.trace);
  const errors = collectFindings(trace).filter(({ severity }) => severity === 'error');
  return { trace, errors: errors.map(({ rule }) => rule), calls: Number(recorded.stdout) };
}

describe('a program that exits right after its requests', () => {
  const second = 'forks[(i + 1) % 3]';
  const exit = 'setImmediate(() => process.exit(0));';

  it.each([exit, "require('node:timers/promises').setTimeout(1).then(() => process.exit(0));"])(
    'has a deadlock with %s @variant %#',
    async (code) => {
      expect((await run(meal(second) + code)).errors).toEqual(['deadlock']);
    },
  );

  it.each([
    ['they have a timeout', meal(second, { timeout: '60_000' }) + exit],
    ['the event loop has had no turn', `${meal(second)} queueMicrotask(() => process.exit(0));`],
  ])('is not known to be blocked if %s', async (_, code) => {
    const { trace } = await run(code);
    const pending = locksOf(trace).map(({ uses }) => uses.filter(({ grantedNs }) => grantedNs === never));
    expect(pending.map((requests) => wereBlockedAtExit(trace, 0, requests, 0))).toEqual([false, false, false]);
    expect(pending.flat()).toHaveLength(3);
  });

  it('has no error if a holder is still at work', async () => {
    const work =
      'async function work() { await forks[0].acquire(); await new Promise((go) => setTimeout(go, 60_000)); forks[0].release(); }';
    expect((await run(`${work} work(); work(); ${exit}`)).errors).toEqual([]);
  });
});

describe('a computed lock', () => {
  it.each(['forks[right(i)]', 'rightFork(i)', 'nextFork()', '(i < 2 ? rightFork(i) : forks[right(2)])', 'forks[(calls++, ++turn % 3)]'])(
    '%s is part of a deadlock, and is evaluated once @variant %#',
    async (second) => expect(await run(meal(second))).toMatchObject({ errors: ['deadlock'], calls: 3 }),
  );

  it('is the same for each new handle with the same argument', async () => {
    expect((await run(meal('handleOf((i + 1) % 3)', { first: 'handleOf(i)' }))).errors).toEqual(['deadlock']);
  });

  it('can run a job', async () => {
    const code = `const eat = (i) => forks[i].runExclusive(async () => { await null; await forks[right(i)].runExclusive(async () => { turn++; }); });
      [0, 1, 2].forEach(eat);`;
    expect(await run(code)).toMatchObject({ errors: ['deadlock'], calls: 3 });
  });
});
