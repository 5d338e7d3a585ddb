// A script that waits for two jobs, which a second process handles one after the other.

import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { finished, host, isWorker, ports, ready, startWorker } from './flows.mjs';

const options = { connection: { host, port: ports.redis }, prefix: `stages${isWorker ? process.ppid : process.pid}` };
if (isWorker) {
  async function resize() {
    await sleep(200);
    finished();
  }
  await new Worker('pictures', resize, options).waitUntilReady();
  ready();
} else {
  const worker = await startWorker(2);
  const queue = new Queue('pictures', options);
  async function prepare() {
    await queue.waitUntilReady();
    await sleep(200);
    await queue.add('resize', {});
    await queue.add('resize', {});
  }
  await prepare();
  await worker.end();
}
