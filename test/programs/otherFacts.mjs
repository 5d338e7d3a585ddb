// Causes the facts that no program in rules/ does. It runs until it is stopped.

import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

function finishLate(isFast, done) {
  const finish = () => {
    if (isFast) return;
    done();
  };
  finish();
  isFast = false;
  setImmediate(finish);
}

if (isMainThread) {
  process.title = 'other facts';
  finishLate(true, () => {});
  const server = createServer((socket) => socket.on('data', () => socket.write('not an answer of Redis\r\n')));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  connect(server.address().port, '127.0.0.1').resume().write('*1\r\n$4\r\nPING\r\n');
  new Worker(import.meta.filename).postMessage({ type: 'start' });
  void new Worker('', { eval: true }).terminate();
  // It is opened and released again and again, so the tracer sees both states at any speed.
  let timer = null;
  setInterval(() => {
    clearTimeout(timer);
    timer = timer === null ? setTimeout(() => {}, 600_000) : null;
  }, 200);
  const mutex = { acquire: async () => {}, release() {} };
  for (let round = 0; round < 100_001; round++) {
    await mutex.acquire();
    mutex.release();
  }
} else {
  parentPort.postMessage({ type: 'started' });
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000);
}
