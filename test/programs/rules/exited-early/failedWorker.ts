// A worker fails, and nothing rejects the request that it was working on.
import { Worker } from 'node:worker_threads';

const worker = new Worker("require('node:worker_threads').parentPort.on('message', () => process.exit(1))", { eval: true });
const answer = new Promise((resolve) => worker.once('message', resolve));
worker.postMessage('job');
await answer; // finds: exited-early: Top-level code was still waiting after … had called process.exit at [worker eval]:1 without replying to "job".
