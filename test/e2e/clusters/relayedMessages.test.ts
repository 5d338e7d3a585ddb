// The first view of forked processes whose parent passes their messages on.

import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { traitsOf } from '../../../src/viewmodel/runTraits.ts';
import { recordSource } from '../support/record.ts';

const programWith = (answer: string): string => `
import { fork } from 'node:child_process';
if (process.send) process.on('message', ({ hops }) => process.send({ type: 'token', hops: hops + 1 }));
else {
  const nodes = [0, 1, 2].map(() => fork(import.meta.filename));
  nodes.forEach((node, at) => node.on('message', (message) => {
    if (message.hops === 7) for (const each of nodes) each.disconnect();
    else ${answer};
  }));
  nodes[0].send({ type: 'token', hops: 0 });
}`;

it.each([
  ['a ring that its parent relays', true, 'nodes[(at + 1) % 3].send(message)'],
  ['a pool that gets its jobs in turn', false, `nodes[(at + 1) % 3].send({ type: 'count', hops: message.hops })`],
])('%s opens in Messages: %s', async (_, opens, answer) => {
  const recorded = await recordSource('main.mjs', programWith(answer));
  const { trace } = loadTrace(recorded.trace);
  expect([recorded.stderr, trace.messages.count]).toEqual(['', 14]);
  expect(traitsOf(trace).opensInMessages ?? false).toBe(opens);
});
