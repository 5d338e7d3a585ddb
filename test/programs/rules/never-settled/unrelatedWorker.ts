// A worker that has answered every request is not the reason for another wait.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

async function forgotten(): Promise<void> {
  await new Promise(() => undefined); // finds: never-settled: forgotten never settled: it was still waiting when the program ended.
}

void forgotten();
const worker = new Worker("const { parentPort } = require('node:worker_threads'); parentPort.on('message', (n) => parentPort.postMessage(n));", { eval: true });
worker.postMessage(1);
await once(worker, 'message');
await worker.terminate();
