// The creator of a worker handles its error.
import { isMainThread, Worker } from 'node:worker_threads';

if (isMainThread) new Worker(import.meta.filename).on('error', () => {});
else setImmediate(() => JSON.parse('{')); // finds: uncaught-exception: Uncaught error: SyntaxError…
