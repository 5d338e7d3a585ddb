// Each of many messages gives the worker something to do.

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

const code = `const { parentPort } = require('node:worker_threads');
parentPort.on('message', (ms) => {
  for (const end = performance.now() + ms; performance.now() < end; );
  if (ms === 0) parentPort.close();
});`;
const worker = new Worker(code, { eval: true });

for (let job = 0; job < 2000; job++) worker.postMessage(0.15);
worker.postMessage(0);
await once(worker, 'exit');
