// Promises that the messages and errors of a worker come in order and before its exit, and that terminate ends it.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Worker, receiveMessageOnPort } from 'node:worker_threads';
import { check, inOrder, never, range, readAll } from './parts/checks.mjs';

const start = (code, options) =>
  new Worker(`const { parentPort, workerData } = require('node:worker_threads'); ${code}`, { eval: true, ...options });

check('messages and output come before the exit', async () => {
  const code = `parentPort.on('message', (message) => {
    if (message !== 'stop') return parentPort.postMessage(message);
    process.stdout.write('output');
    process.exit(5);
  })`;
  const worker = start(code, { stdout: true });
  const step = inOrder('events of a worker', [...range(10), 'exit 5']);
  worker.on('message', step).on('exit', (status) => step(`exit ${status}`));
  for (const message of [...range(10), 'stop']) worker.postMessage(message);
  assert.equal(String(await readAll(worker.stdout)), 'output');
});

const failing = inOrder('events of a failing worker', ['online', 'thrown', 'exit 1']);
start(`setTimeout(() => { throw new Error('thrown'); }, 1)`)
  .on('online', () => failing('online'))
  .on('error', (error) => failing(error.message))
  .on('exit', (status) => failing(`exit ${status}`));

check('a blocked thread is woken and finds the answer, and terminate ends the worker', async () => {
  const flag = new Int32Array(new SharedArrayBuffer(4));
  const { port1, port2 } = new MessageChannel();
  const code = `parentPort.once('message', () => {
    workerData.port.postMessage('answer');
    Atomics.store(workerData.flag, 0, 1);
    Atomics.notify(workerData.flag, 0);
    setInterval(() => parentPort.postMessage('alive'), 1);
  })`;
  const worker = start(code, { workerData: { flag, port: port2 }, transferList: [port2] });
  await once(worker, 'online');
  worker.postMessage('question');
  Atomics.wait(flag, 0, 0);
  assert.deepEqual(receiveMessageOnPort(port1), { message: 'answer' });
  await once(worker, 'message');
  assert.equal(await worker.terminate(), 1);
  worker.on('message', never('a message came after the exit'));
});
