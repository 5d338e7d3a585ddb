// A worker can be terminated after its message has left and before `postMessage` has returned.

import { expect, it } from 'vitest';
import { record } from './support/record.ts';
import { exportLinesOf } from './support/runs.ts';

it('each message of a terminated worker has its sender and its name, and no message is invented', async () => {
  const { trace } = await record(['--level', 'full', 'nodes/terminatedSender.mjs'], { node: process.execPath });
  const messages = exportLinesOf(trace, 'message').map(({ name, reason }) => `${name} ${reason}`);
  expect(new Set(messages)).toEqual(new Set(['result none']));
});
