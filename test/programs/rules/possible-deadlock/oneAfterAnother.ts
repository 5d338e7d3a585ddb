// Opposite orders in calls that never run at the same time.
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
  await prices.acquire();
  await stock.acquire();
  stock.release();
  prices.release();
}

await order();
await reprice();
