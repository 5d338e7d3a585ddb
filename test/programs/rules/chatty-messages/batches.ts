// Many rows are sent in few messages.

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

const code = `const { parentPort } = require('node:worker_threads');
parentPort.on('message', (rows) => rows ?? parentPort.close());`;
const worker = new Worker(code, { eval: true });

for (let batch = 0; batch < 40; batch++) worker.postMessage(Array(1000).fill(batch));
worker.postMessage(null);
await once(worker, 'exit');
