// The program exits while calls wait for a lock whose holder can go on.
import { setTimeout as sleep } from 'node:timers/promises';
import { Mutex } from '../../locks/locks.ts';

const mutex = new Mutex();

async function write(): Promise<void> {
  await mutex.acquire();
  await sleep(20);
  mutex.release();
}

for (let count = 0; count < 50; count++) void write();
setTimeout(() => process.exit(), 30);
