// Promises that a timestamp from a child process or a worker is never in the future, and never older than the request for it.
import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { check, range } from './parts/checks.mjs';

async function compareClocks(peer, send) {
  for (const _ of range(3)) {
    const beforeMs = Date.now();
    send();
    const [peerMs] = await once(peer, 'message');
    const afterMs = Date.now();
    assert.ok(beforeMs <= peerMs && peerMs <= afterMs, `${peerMs - beforeMs} ms after the request, ${afterMs - peerMs} ms before the answer`);
    await sleep(5);
  }
}

if (process.send) process.on('message', () => process.send(Date.now()));
else if (!isMainThread) parentPort.on('message', () => parentPort.postMessage(Date.now()));
else {
  await sleep(100);
  const [child, worker] = [fork(import.meta.filename), new Worker(import.meta.filename)];
  check('the clock of a child process', () => compareClocks(child, () => child.send('')).then(() => child.disconnect()));
  check('the clock of a worker', () => compareClocks(worker, () => worker.postMessage('')).then(() => worker.terminate()));
}
