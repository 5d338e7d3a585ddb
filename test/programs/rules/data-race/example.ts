// --variables
import { isMainThread, Worker, workerData } from 'node:worker_threads';

const counter: Int32Array = workerData ?? new Int32Array(new SharedArrayBuffer(4));
if (isMainThread) new Worker(import.meta.filename, { name: 'worker', workerData: counter });

counter[0]++; // finds: data-race: Data race at byte 0 of shared memory: example.ts wrote counter[0] and worker wrote counter[0], and neither happened before the other.
