// The top-level code of a worker.

import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { taskKinds } from '../../../src/model/vocabulary.ts';
import { recordSource } from '../support/record.ts';

const source = `import { isMainThread, Worker } from 'node:worker_threads';
if (isMainThread) new Worker(import.meta.filename);
else performance.mark('at the top level');`;

it('the code of an ES module is the top-level code of its worker, although the ticks of Node.js run before it', async () => {
  const { events, strings, tasks } = loadTrace((await recordSource('app.mjs', source)).trace).trace;
  const task = events.task[[...events.name].indexOf(strings.indexOf('at the top level'))];
  expect([tasks.thread[task], taskKinds[tasks.kind[task]]]).toEqual([1, 'root']);
});

it('the top-level code has ended when the worker handles a message', async () => {
  const idle = `import { isMainThread, parentPort, Worker } from 'node:worker_threads';
if (isMainThread) new Worker(import.meta.filename).on('message', function () { this.terminate(); }).postMessage(0);
else parentPort.on('message', () => { performance.mark('handled'); parentPort.postMessage(0); });`;
  const { events, strings, tasks, slices } = loadTrace((await recordSource('app.mjs', idle)).trace).trace;
  const top = [...slices.task].findIndex((task) => tasks.thread[task] === 1);
  expect(slices.endNs.at(top)).toBeLessThan(events.timeNs.at([...events.name].indexOf(strings.indexOf('handled'))));
});
