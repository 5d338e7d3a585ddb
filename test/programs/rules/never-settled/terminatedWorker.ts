// A worker that is terminated while it waits: nothing is wrong.

import { isMainThread, parentPort, Worker } from 'node:worker_threads';

async function waitForWork(): Promise<void> {
  parentPort?.postMessage('ready');
  await new Promise((resume) => setTimeout(resume, 60_000));
}

if (isMainThread) {
  const worker = new Worker(new URL(import.meta.url));
  worker.once('message', () => void worker.terminate());
} else {
  void waitForWork();
}
