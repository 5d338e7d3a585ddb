// Opposite orders, but both under a third lock.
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

const gate = new Mutex();

async function alone(action: () => Promise<void>): Promise<void> {
  await gate.acquire();
  await action();
  gate.release();
}

await Promise.all([alone(order), alone(reprice)]);
