// A worker that crashes: the function that threw is named, and not the tasks that were waiting at that time.

import { isMainThread, Worker } from 'node:worker_threads';

async function waitForever(): Promise<void> {
  await new Promise((resume) => setTimeout(resume, 60_000));
}

async function parse(): Promise<void> {
  await null;
  throw new Error('invalid input'); // finds: unhandled-rejection: Unhandled rejection in parse: …
}

if (isMainThread) {
  void waitForever();
  new Worker(new URL(import.meta.url));
} else {
  void parse();
}
