// The program handles the error of a worker whose heap is full.
import { isMainThread, Worker } from 'node:worker_threads';

if (isMainThread) new Worker(import.meta.filename, { resourceLimits: { maxOldGenerationSizeMb: 32 } }).on('error', () => {});
else {
  const history = [];
  setInterval(() => history.push(new Array(100_000).fill(0)), 1); // finds: out-of-memory: The worker … was terminated because its heap was full.
}
