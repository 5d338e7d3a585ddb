// Cycles of locks are found right before an exit, and however the program has computed the locks.

import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../support/record.ts';
import { meal, mutexes } from './philosophers.ts';

async function run(code: string) {
  const recorded = await recordSource('app.cjs', mutexes + code, ['--level=full']);
  const { trace } = loadTrace(recorded.trace);
  const errors = collectFindings(trace).filter(({ severity }) => severity === 'error');
  return { trace, errors: errors.map(({ rule }) => rule), calls: Number(recorded.stdout) };
}

describe('a program that exits right after its requests', () => {
  const second = 'forks[(i + 1) % 3]';
  const exit = 'setImmediate(() => process.exit(0));';

  it.each([exit, "require('node:timers/promises').setTimeout(1).then(() => process.exit(0));"])('has a deadlock with %s', async (code) => {
    expect((await run(meal(second) + code)).errors).toEqual(['deadlock']);
  });
});

describe('a computed lock', () => {
  it.each(['forks[right(i)]', 'rightFork(i)', 'nextFork()', '(i < 2 ? rightFork(i) : forks[right(2)])', 'forks[(calls++, ++turn % 3)]'])(
    '%s is part of a deadlock, and is evaluated once',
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
