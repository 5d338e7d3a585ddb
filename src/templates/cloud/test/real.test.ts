// Checks the same laws on real processes and threads, without any assumption about their speed.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { leasesNeverOverlap, neverTwoUnfencedPrimaries, noUpdateIsLost } from '../src/failover/laws.ts';
import { ids, type Note } from '../src/failover/protocol.ts';
import { runChecked } from '../src/operations/experiments.ts';
import { onProcesses } from '../src/operations/real.ts';
import { type Fault, type History, notesOf } from '../src/runtime/node.ts';
import { runOnProcesses } from '../src/runtime/processes.ts';
import { range } from '../src/seeds.ts';
import { forbiddenAttemptFails } from '../src/wasi/laws.ts';
import { runGuest } from '../src/wasi/processVm.ts';

const [seed, timeLimitMs] = [1, 120_000];

test('a primary whose process was paused is replaced and fenced', async () => {
  // The first pause begins when a write is prepared. If it is too late or too short, ever longer ones hit the replicas in turn.
  const turnMs = (turn: number) => 600 * turn + 17 * turn ** 2;
  const faults = range(70).map((turn): Fault => {
    return { kind: 'pause', nodes: [turn % 2 === 0 ? ids.replicaA : ids.replicaB], fromMs: turnMs(turn), untilMs: turnMs(turn + 1) };
  });
  const source = { moduleUrl: import.meta.resolve('../src/failover/experiments.ts'), args: ['primary-backup', seed, faults, timeLimitMs] };
  const has = (wanted: Note['kind']) => (history: History<unknown, Note>) => notesOf(history).some(({ kind }) => kind === wanted);
  const history = await runOnProcesses(source, has('fenced'), has('prepares'));
  for (const law of [leasesNeverOverlap, neverTwoUnfencedPrimaries, noUpdateIsLost]) law(history, seed);
});

test('health checks find a process that was killed, and its replacement answers requests', async () => {
  const history = await onProcesses((platform) => runChecked('health-checks', platform, seed));
  assert.equal(history.find(({ kind }) => kind === 'unhealthy')?.instance, 'A');
});

test('a rolling deployment replaces all processes without losing an HTTP request', async () => {
  const history = await onProcesses((platform) => runChecked('rolling-deployment', platform, seed));
  const killed = history.filter(({ kind }) => kind === 'killed').map(({ instance }) => instance);
  assert.deepEqual(killed, ['A', 'B']);
});

test('a WASI guest prints with a system call', async () => {
  assert.deepEqual(await runGuest('hello', { timeLimitMs }), { ending: 'exit 0', output: 'Hello from the guest\n' });
});

test('a WASI guest opens a file of the host if its directory is granted by mistake', async () => {
  const outcome = await runGuest('openFile', { timeLimitMs, preopens: { '/': join(import.meta.dirname, '..') } });
  assert.throws(() => forbiddenAttemptFails('openFile', outcome), /is violated/);
});
