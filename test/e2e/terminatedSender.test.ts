// A worker can be terminated after its message has left and before `postMessage` has returned.

import { expect, it } from 'vitest';
import { record } from './support/record.ts';
import { exportLinesOf } from './support/runs.ts';

it.each(['terminatedSender', 'terminatedBroadcaster'])(
  'each message of %s has its sender and its name, and none is invented',
  async (program) => {
    const { trace } = await record(['--level', 'full', `nodes/${program}.mjs`], { node: process.execPath });
    const messages = exportLinesOf(trace, 'message').map(({ name, reason }) => `${String(name).replace(/^round \d: /, '')} ${reason}`);
    expect(new Set(messages)).toEqual(new Set(['result none']));
  },
);
