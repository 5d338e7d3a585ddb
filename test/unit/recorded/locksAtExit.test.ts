// A program that exits right after its requests for locks has no deadlock if they could still have ended.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { wereBlockedAtExit } from '../../../src/analysis/waitGraph/blockedAtExit.ts';
import { never } from '../../../src/analysis/waitGraph/lock.ts';
import { locksOf } from '../../../src/analysis/waitGraph/lockUses.ts';
import { meal, mutexes } from '../../e2e/hangs/philosophers.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const second = 'forks[(i + 1) % 3]';
const exit = 'setImmediate(() => process.exit(0));';

const run = (code: string) => traceOfRun({ files: { 'app.cjs': mutexes + code }, args: ['--level=full', 'app.cjs'] });

it.each([
  ['they have a timeout', meal(second, { timeout: '60_000' }) + exit],
  ['the event loop has had no turn', `${meal(second)} queueMicrotask(() => process.exit(0));`],
])('a program is not known to be blocked if %s', async (_, code) => {
  const trace = await run(code);
  const pending = locksOf(trace).map(({ uses }) => uses.filter(({ grantedNs }) => grantedNs === never));
  expect(pending.map((requests) => wereBlockedAtExit(trace, 0, requests, 0))).toEqual([false, false, false]);
  expect(pending.flat()).toHaveLength(3);
});

it('a program has no error if a holder is still at work', async () => {
  const work = 'async function work() { await forks[0].acquire(); await new Promise((go) => setTimeout(go, 60_000)); forks[0].release(); }';
  const findings = collectFindings(await run(`${work} work(); work(); ${exit}`));
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
});
