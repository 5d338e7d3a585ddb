// A worker can be terminated after its message has left and before `postMessage` has returned.

import { expect, it } from 'vitest';
import { record } from './support/record.ts';
import { exportLinesOf } from './support/runs.ts';

it('each message that is posted or broadcast has its sender and its name, and none is invented', async () => {
  const files = ['nodes/terminatedSender.mjs', 'nodes/terminatedBroadcaster.mjs'];
  const { trace } = await record(['--level', 'full', 'inSequence.cjs', ...files], { node: process.execPath });
  const messages = exportLinesOf(trace, 'message').map(
    ({ transport, name, reason }) => `${transport} ${String(name).replace(/^round \d: /, '')} ${reason}`,
  );
  expect(new Set(messages)).toEqual(new Set(['worker result none', 'broadcastChannel result none']));
});
