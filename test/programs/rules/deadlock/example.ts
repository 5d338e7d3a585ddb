// Two functions acquire two locks in opposite orders.
import { Mutex } from '../../locks/locks.ts';

const stock = new Mutex();
const prices = new Mutex();

async function order(): Promise<void> {
  await stock.acquire();
  await prices.acquire(); // finds: deadlock: Deadlock: order waits at prices.acquire() for reprice, which waits at stock.acquire() for order.
  prices.release();
  stock.release();
}

async function reprice(): Promise<void> {
  await prices.acquire();
  await stock.acquire();
  stock.release();
  prices.release();
}

await Promise.all([order(), reprice()]);
