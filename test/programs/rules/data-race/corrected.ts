// --variables
import { isMainThread, Worker, workerData } from 'node:worker_threads';

const counter: Int32Array = workerData ?? new Int32Array(new SharedArrayBuffer(4));
if (isMainThread) new Worker(import.meta.filename, { name: 'worker', workerData: counter });

Atomics.add(counter, 0, 1);
