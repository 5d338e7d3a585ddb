// Terminates workers that do nothing but broadcast, so that most of them end within `postMessage`.

import { once } from 'node:events';
import { isMainThread, receiveMessageOnPort, Worker, workerData } from 'node:worker_threads';

if (isMainThread) {
  for (let round = 0; round < 3; round++) {
    const channel = new BroadcastChannel(`round ${round}`);
    const worker = new Worker(import.meta.filename, { workerData: channel.name });
    await once(channel, 'message');
    await worker.terminate();
    while (receiveMessageOnPort(channel));
    channel.close();
  }
} else {
  const channel = new BroadcastChannel(workerData);
  try {
    channel.postMessage({ type: 'unsent', callback() {} });
  } catch {}
  for (;;) channel.postMessage({ type: 'result' });
}
