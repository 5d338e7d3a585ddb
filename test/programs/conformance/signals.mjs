// Promises that a signal reaches its listeners later, in the order of their registration, and never a listener that was removed.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { check, inOrder, never, range } from './parts/checks.mjs';

// A signal listener doesn't hold the process.
const hold = setTimeout(never('a signal never came'), 3_600_000);

const own = check('signals to the process itself', async () => {
  const step = inOrder('listeners of a signal', range(3).flatMap(() => ['sent', 'tick', 'first', 'second']));
  const removed = never('a removed listener was called');
  process.on('SIGUSR2', () => step('first')).on('SIGUSR2', () => step('second'));
  for (const _ of range(3)) {
    process.on('SIGUSR2', removed).kill(process.pid, 'SIGUSR2');
    process.off('SIGUSR2', removed);
    step('sent');
    process.nextTick(step, 'tick');
    await once(process, 'SIGUSR2');
  }
});

const foreign = check('a signal from a child', async () => {
  const received = once(process, 'SIGHUP');
  const [[name]] = await Promise.all([received, once(spawn('sh', ['-c', `kill -HUP ${process.pid}`]), 'close')]);
  assert.equal(name, 'SIGHUP');
});

await Promise.all([own, foreign]);
clearTimeout(hold);
