// Each thread waits for the other to reset a cell. The worker has set its cell itself, which makes it no holder of a lock.
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

if (isMainThread) {
  const cells = new Int32Array(new SharedArrayBuffer(8));
  await once(new Worker(import.meta.filename, { workerData: cells }), 'message');
  setTimeout(() => console.log('stop me'), 1000);
  await Atomics.waitAsync(cells, 0, 0).value;
} else {
  setTimeout(() => {}, 1e6); // pending
  await new Promise((resolve) => setTimeout(resolve, 200));
  parentPort.postMessage('ready');
  for (;;) if (Atomics.compareExchange(workerData, 1, 0, 1) !== 0) Atomics.wait(workerData, 1, 1);
}
