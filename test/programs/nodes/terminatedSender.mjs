// Terminates workers that do nothing but send, so that most of them end within `postMessage`.

import { once } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

if (isMainThread) {
  for (let round = 0; round < 3; round++) {
    const worker = new Worker(import.meta.filename);
    await once(worker, 'message');
    worker.on('message', () => {});
    await worker.terminate();
  }
} else {
  try {
    parentPort.postMessage({ type: 'unsent', callback() {} });
  } catch {}
  for (;;) parentPort.postMessage({ type: 'result' });
}
