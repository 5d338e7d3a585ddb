// `forEach` does not wait for its callbacks, so the total is still 0.
import { setTimeout as sleep } from 'node:timers/promises';

async function totalOf(prices: number[]) {
  let total = 0;
  prices.forEach(async (price) => { // finds: not-awaited: prices.forEach(async …) is not awaited: totalOf continued before it had finished.
    await sleep(5);
    total += price;
  });
  return total;
}

console.log(await totalOf([3, 4, 5]));
