// What happens to remote calls sooner or later. Each function plays one scene and returns what it has measured.

import { setTimeout as sleep } from 'node:timers/promises';
import { mark } from '../src/annotations.ts';
import type { Client } from '../src/contract.ts';
import type { stockContract } from './stock.ts';
import type { Order } from './warehouse.ts';

/** A warehouse that is elsewhere. The story does not care how it is called. */
export type Stock = Pick<Client<typeof stockContract>, 'forecast' | 'movements' | 'status'> & {
  readonly reserve: (order: Order) => Promise<{ readonly left: number }>;
};

const bolt: Order = { sku: 'bolt', quantity: 1 };

/** Many customers order at the same moment. Returns the time until all of them have their answers. */
export async function orderTogether(stock: Stock, customers: number): Promise<number> {
  const startMs = performance.now();
  await Promise.all(Array.from({ length: customers }, () => placeOrder(stock)));
  return performance.now() - startMs;
}

async function placeOrder(stock: Stock): Promise<void> {
  await stock.reserve(bolt);
}

/** Returns the error of an order that the warehouse can't fill. */
export async function orderTooMuch(stock: Stock): Promise<unknown> {
  try {
    return await stock.reserve({ ...bolt, quantity: 1_000_000 });
  } catch (error) {
    return error;
  }
}

/** The shop needs a forecast in 200 ms, but the warehouse would compute for a second. Returns how long the warehouse does. */
export async function forecastInTime(stock: Stock): Promise<number> {
  await stock.forecast({ days: 100 }, { timeoutMs: 200 }).catch(() => {});
  for (;;) {
    const { isForecasting, forecastMs } = await stock.status({});
    if (!isForecasting) return forecastMs;
    await sleep(20);
  }
}

/** A connection that breaks on demand. */
export interface Line {
  /** Answers no longer arrive. */
  readonly cut: () => void;
  /** The connection is lost. A new one works. */
  readonly break: () => void;
}

/**
 * The warehouse reserves the goods, but the connection breaks before the answer arrives. If the call fails, the shop orders again.
 * Returns the error, and the quantity that the warehouse has reserved for this one order.
 */
export async function loseAnswer(stock: Stock, observer: Stock, line: Line): Promise<{ error: unknown; reserved: number }> {
  await stock.status({});
  const before = await observer.status({});
  line.cut();
  let error: unknown;
  const order = stock.reserve(bolt).catch((thrown: unknown) => {
    error = thrown;
  });
  while (error === undefined && (await observer.status({})).reserved === before.reserved) await sleep(20);
  mark('connection broken');
  line.break();
  await order;
  if (error !== undefined) await stock.reserve(bolt);
  return { error, reserved: (await observer.status({})).reserved - before.reserved };
}

/** The shop needs some time for each item of a stream. Returns how many items the warehouse has read for nothing. */
export async function readSlowly(stock: Stock): Promise<number> {
  let read = 0;
  for await (const _movement of stock.movements({})) {
    await sleep(10);
    if (++read === 20) break;
  }
  return (await stock.status({})).movementsRead - read;
}
