// One worker fills a slot and exits. Another one waits until the main thread empties the slot.
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

if (isMainThread) {
  const slot = new Int32Array(new SharedArrayBuffer(4));
  for (const event of ['exit', 'message']) await once(new Worker(import.meta.filename, { workerData: slot }), event);
  setTimeout(() => {
    Atomics.store(slot, 0, 0);
    Atomics.notify(slot, 0);
  }, 1e6);
  void settled();
} else {
  parentPort.postMessage('started');
  while (Atomics.compareExchange(workerData, 0, 0, 7) !== 0) Atomics.wait(workerData, 0, 7);
}

/** Once this is listed as a long wait, the other waits have lasted too. */
async function settled() {
  await new Promise(() => {});
}
