// One of the calls behind a report takes most of the time.

import { setTimeout as sleep } from 'node:timers/promises';

async function loadOrders(): Promise<void> {
  await sleep(20);
}

async function loadRates(): Promise<void> {
  await sleep(800); // finds: slow-await: The run took …, of which loadRates waited … at example.ts:10.
}

async function report(): Promise<void> {
  await Promise.all([loadOrders(), loadRates()]);
}

await report();
