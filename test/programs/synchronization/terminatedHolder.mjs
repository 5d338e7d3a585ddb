// A worker is terminated while it holds a Web Lock for which the main thread waits.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

if (isMainThread) {
  const worker = new Worker(import.meta.filename);
  await once(worker, 'message');
  setTimeout(() => worker.terminate(), 200);
  worker.on('exit', () => setInterval(() => console.log('stop me'), 1500));
  await navigator.locks.request('a', () => console.log('granted'));
} else
  await navigator.locks.request('a', async () => { // holder
    setImmediate(() => parentPort.postMessage(0));
    await sleep(1e6);
  });
