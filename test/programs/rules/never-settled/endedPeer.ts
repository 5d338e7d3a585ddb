// A worker exits with code 0 before it answers, and a promise of a library is awaited away from its call.
import { Readable } from 'node:stream';
import { parentPort, Worker } from 'node:worker_threads';

async function ask(worker: Worker, type: string): Promise<void> {
  const answer = new Promise((resolve) => {
    worker.once('message', resolve);
    worker.postMessage({ type });
  });
  await answer; // finds: never-settled: ask was still waiting after the worker … had called process.exit at endedPeer.ts:24 without replying to "sum".
}

async function collect(): Promise<void> {
  const rows = new Readable({ read() {} }).toArray();
  await rows; // finds: never-settled: collect never settled: it was still waiting for the promise that toArray returned at endedPeer.ts:14.
}

async function forgotten(): Promise<void> {
  await new Promise(() => undefined); // finds: never-settled: forgotten never settled: it was still waiting when the program ended.
}

if (parentPort !== null) {
  parentPort.on('message', () => {
    process.exit(0);
  });
} else {
  void forgotten();
  void ask(new Worker(import.meta.filename), 'sum');
  void collect();
}
