// The main thread sleeps until a worker is done, which waits for a message from it.
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

if (isMainThread) {
  const done = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(new URL(import.meta.url), { workerData: done });
  await once(worker, 'message');
  await new Promise((resolve) => setTimeout(resolve, 700));
  console.log('stop me');
  Atomics.wait(done, 0, 0); // finds: deadlock: Deadlock: sleepingThread.ts waits at Atomics.wait for sleepingThread 1… // finds: event-loop-blocked: Code in sleepingThread.ts had been blocking the event loop for …
  worker.postMessage('settings');
} else {
  setImmediate(() => parentPort!.postMessage('ready'));
  await once(parentPort!, 'message');
  Atomics.notify(workerData, 0);
}
