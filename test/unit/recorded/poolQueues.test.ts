// The details of a wait name the queue of a pool.

import { expect, it } from 'vitest';
import { readByComments } from '../../e2e/support/commentedLocks.ts';
import { programFiles, traceOfRun } from '../../support/storedRuns.ts';

it('the time in the queue of a pool is called that', async () => {
  const run = {
    files: programFiles('synchronization', 'pools.mjs'),
    args: ['--level=full', 'pools.mjs'],
    env: { UV_THREADPOOL_SIZE: '1' },
  };
  const { target } = readByComments(await traceOfRun(run), 'pools.mjs');
  expect(target('alone')).not.toContain('queue');
  expect(target('behind a hash')).toMatch(/^for the libuv thread pool, .* in its queue$/);
  expect(target('first job')).toMatch(/^for .*message.* from pools 1$/);
  expect(target('second job')).toMatch(/from pools 1, probably .* in the queue of a pool$/);
});
