// A worker can be terminated after its message has left and before `postMessage` has returned.

import { expect, it } from 'vitest';
import { record, recordSource } from '../support/record.ts';
import { exportLinesOf } from '../support/runs.ts';

it('each message that is posted or broadcast has its sender and its name, and none is invented', async () => {
  const files = ['nodes/terminatedSender.mjs', 'nodes/terminatedBroadcaster.mjs'];
  const { trace } = await record(['--level', 'full', 'inSequence.cjs', ...files], { node: process.execPath });
  const messages = exportLinesOf(trace, 'message').map(
    ({ transport, name, reason }) => `${transport} ${String(name).replace(/^round \d: /, '')} ${reason}`,
  );
  expect(new Set(messages)).toEqual(new Set(['worker result none', 'broadcastChannel result none']));
});

/** The getter holds the worker in `postMessage` until it is terminated. */
const heldSender = `const { parentPort, Worker, workerData } = require('node:worker_threads');
if (parentPort === null) {
  const isPosting = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(__filename, { workerData: isPosting });
  while (Atomics.load(isPosting, 0) === 0);
  worker.terminate();
} else {
  performance.mark('work');
  for (const end = performance.now() + 30; performance.now() < end; );
  parentPort.postMessage({ get result() { for (;;) Atomics.store(workerData, 0, 1); } });
}`;

it('the time of a send that never returns is that of the call, and not of the event before it', async () => {
  const { trace } = await recordSource('held.cjs', heldSender, ['--level', 'full']);
  const events = exportLinesOf(trace, 'event');
  const [work, send] = [events.find(({ name }) => name === 'work')!, events.find(({ kind }) => kind === 'send')!];
  expect(Number(send.timeNs) - Number(work.timeNs)).toBeGreaterThan(29e6);
  expect(send.timeBound).toBeUndefined();
});
