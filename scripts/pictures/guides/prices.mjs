// The program of the guide "Memory keeps growing": each call of `showPrices` leaves a listener behind.

import { EventEmitter } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

const market = new EventEmitter();

async function showPrices() {
  const prices = new Array(20_000).fill(0);
  market.on('price', (item, price) => prices.splice(item, 1, price));
  await sleep(5);
}

for (let call = 0; call < 300; call++) await showPrices();
