// A semaphore counts the items of a queue: its consumer never releases it.
import { setTimeout as sleep } from 'node:timers/promises';
import { Semaphore } from '../../locks/locks.ts';

const items = new Semaphore(0);

async function consume(): Promise<never> {
  for (;;) await items.acquire();
}

void consume();
items.release();
await sleep(1);
