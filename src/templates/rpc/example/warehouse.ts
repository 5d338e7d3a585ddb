// The business: a warehouse that reserves goods. It knows nothing about remote calls, and can stand behind any kind of them.

import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';

export interface Order {
  readonly sku: string;
  readonly quantity: number;
}

export class Warehouse {
  /** What the warehouse has done so far. */
  readonly status = { reserved: 0, isForecasting: false, forecastMs: 0, movementsRead: 0 };
  readonly #left = new Map([['bolt', 10_000]]);
  readonly #reservations = new Map<number, Order>();
  #lastReservation = 0;

  async reserve(order: Order): Promise<{ readonly reservation: number; readonly left: number }> {
    const reservation = ++this.#lastReservation;
    // As long as a database would take.
    await sleep(20 + ((reservation * 37) % 180));
    const left = this.#take(order.sku, order.quantity);
    this.#reservations.set(reservation, order);
    return { reservation, left };
  }

  /** Sends the goods. */
  async confirm(reservation: number): Promise<{ readonly shipped: number }> {
    const order = this.#reservations.get(reservation);
    if (order === undefined) throw new RangeError(`There is no reservation ${reservation}`);
    this.#reservations.delete(reservation);
    return { shipped: order.quantity };
  }

  /** Puts the goods back, unless they were sent. */
  release(reservation: number): void {
    const order = this.#reservations.get(reservation);
    if (order === undefined) return;
    this.#reservations.delete(reservation);
    this.#take(order.sku, -order.quantity);
  }

  /** Computes 10 ms for each day, and stops between two days if the signal aborts. */
  async forecast(days: number, signal?: AbortSignal): Promise<{ readonly demand: number }> {
    const startMs = performance.now();
    this.status.isForecasting = true;
    try {
      let demand = 0;
      for (let day = 1; day <= days; day++) {
        signal?.throwIfAborted();
        demand += simulateDay();
        this.status.forecastMs = Math.round(performance.now() - startMs);
        await nextTurn();
      }
      return { demand };
    } finally {
      this.status.isForecasting = false;
    }
  }

  /** All that has ever left the warehouse. */
  async *movements(): AsyncGenerator<Order> {
    for (let quantity = 1; quantity <= 10_000; quantity++) {
      this.status.movementsRead += 1;
      yield { sku: 'bolt', quantity };
    }
  }

  #take(sku: string, quantity: number): number {
    const left = (this.#left.get(sku) ?? 0) - quantity;
    if (left < 0) throw new RangeError(`Only ${left + quantity} of ${sku} are left`);
    this.#left.set(sku, left);
    this.status.reserved += quantity;
    return left;
  }
}

function simulateDay(): number {
  let demand = 0;
  for (const endMs = performance.now() + 10; performance.now() < endMs;) demand += Math.random() < 0.5 ? 1 : 0;
  return demand;
}
