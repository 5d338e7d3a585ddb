// A worker gets one number per message.

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

const code = `const { parentPort } = require('node:worker_threads');
let sum = 0;
parentPort.on('message', (n) => (n === null ? parentPort.postMessage(sum) : (sum += n)));`;
const worker = new Worker(code, { eval: true });

async function addUp(count: number): Promise<void> {
  for (let n = 1; n < count; n++) worker.postMessage(n);
  worker.postMessage(null);
  await once(worker, 'message'); // finds: chatty-messages: addUp sent 50,000 messages to …, with almost no work for each.
}

await addUp(50_000);
await worker.terminate();
