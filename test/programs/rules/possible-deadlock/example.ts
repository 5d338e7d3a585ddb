// Two functions acquire two locks in opposite orders, but one of them happens to be late.
import { setTimeout as sleep } from 'node:timers/promises';
import { Mutex } from '../../locks/locks.ts';

const stock = new Mutex();
const prices = new Mutex();

async function order(): Promise<void> {
  await stock.acquire();
  await prices.acquire();
  prices.release();
  stock.release();
}

async function reprice(): Promise<void> {
  await sleep(1);
  await prices.acquire();
  await stock.acquire(); // finds: possible-deadlock: reprice calls prices.acquire() and then stock.acquire(), and a call of order…
  stock.release();
  prices.release();
}

await Promise.all([order(), reprice()]);
