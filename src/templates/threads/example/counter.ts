// Two threads count in shared memory. With the argument `mutex`, they hold a lock while they do.

import { isMainThread } from 'node:worker_threads';
import { blockFor } from '../src/faults.ts';
import { createRun, type Run, sharedCells } from '../src/history.ts';
import { mutex } from '../src/locks/mutex.ts';
import { forkJoin } from '../src/threads.ts';

const [threadCount, rounds] = [2, 5];

export function count(_run: Run, _thread: number, counter: Int32Array, lock: Int32Array | null): void {
  for (let round = 0; round < rounds; round++) {
    if (lock) mutex.acquire(lock);
    const seen = counter[0];
    blockFor(10);
    counter[0] = seen + 1;
    if (lock) mutex.release(lock);
  }
}

if (isMainThread) {
  const [counter, lock] = [sharedCells(1), process.argv[2] === 'mutex' ? mutex.create() : null];
  await forkJoin(createRun(1), threadCount, import.meta.url, count, counter, lock);
  console.log(`The threads counted to ${counter[0]} of ${threadCount * rounds}.`);
}
