// A worker that is terminated while it waits: nothing is wrong.

import { isMainThread, parentPort, Worker } from 'node:worker_threads';

async function waitForWork(): Promise<void> {
  parentPort?.postMessage('ready');
  parentPort?.on('message', () => {});
  await new Promise(() => {});
}

if (isMainThread) {
  const worker = new Worker(new URL(import.meta.url));
  worker.once('message', () => void worker.terminate());
} else {
  void waitForWork();
}
