// A thread can change its level between two messages of an IPC channel.

import { expect, it } from 'vitest';
import { neverNs } from '../../support/anySpeed.ts';
import { recordSource } from '../support/record.ts';
import { exportLinesOf } from '../support/runs.ts';

/** An error starts a closer look while the parent waits for the third reply. */
const program = `import { fork } from 'node:child_process';
import { once } from 'node:events';
if (process.send) process.on('message', () => setTimeout(() => process.send({ type: 'reply' }), 50));
else {
  process.on('unhandledRejection', () => {});
  const child = fork(import.meta.filename);
  for (let round = 0; round < 4; round++) {
    child.send({ type: 'request' });
    if (round === 2) void Promise.reject(new Error('planned'));
    await once(child, 'message');
  }
  child.disconnect();
}`;

it('each message has its own receive, also the first one in a closer look', async () => {
  const { trace } = await recordSource('echo.mjs', program, ['--level', 'watch'], { thresholds: { lookNs: neverNs } });
  const receives = exportLinesOf(trace, 'message').map(({ receive }) => receive);
  expect(exportLinesOf(trace, 'span').map(({ kind }) => kind)).toContain('look');
  expect(receives).not.toContain(null);
  expect(new Set(receives).size).toBe(8);
});
