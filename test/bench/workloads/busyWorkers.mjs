// Eight workers that do nothing but await, at the same time.
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, Worker } from 'node:worker_threads';

async function work(n) {
  await null;
  return n;
}

if (isMainThread) {
  for (let worker = 0; worker < 8; worker++) new Worker(import.meta.filename);
} else {
  for (let n = 0; n < 180_000; n++) {
    await work(n);
    if (n % 1000 === 0) await sleep(1);
  }
}
