// The thread that compresses and commits. It ends at the first error, and the run with it.

import { parentPort, workerData } from 'node:worker_threads';
import { measure } from '../marks.ts';
import { Store } from './store.ts';
import type { Change } from './writer.ts';

const { path, retryFailed, isPaginated } = workerData as { path: string; retryFailed: boolean; isPaginated: boolean };
const port = parentPort!;
const store = new Store(path);
port.postMessage(store.beginRun(retryFailed, isPaginated));
port.on('message', (message: Change | 'close') => (message === 'close' ? close() : commit(message)));

function commit(change: Change): void {
  const startMs = performance.now();
  try {
    if (change instanceof ArrayBuffer) store.commit(Buffer.from(change));
    else store.setUnconfirmed(change.unconfirmed);
  } catch (error) {
    const advice = 'Earlier results are safe. Check the disk, then run the same command again.';
    throw new Error(`Can't write ${path}: ${(error as Error).message}. ${advice}`);
  }
  // This frees the memory now, and not at a later garbage collection.
  if (change instanceof ArrayBuffer) change.transfer(0);
  measure('commit', startMs);
  port.postMessage(store.counts());
}

function close(): void {
  store.close();
  port.close();
}
