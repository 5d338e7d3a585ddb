// Updates of a captured variable, of a private field in a callback, and of an entry of a map.
import { setImmediate as pause } from 'node:timers/promises';

async function sum(prices: number[]) {
  let total = 0;
  await Promise.all(prices.map(async (price) => (total += await pause(price)))); // finds: read-await-write: An update of total was lost…
  return total;
}

class Meter {
  #value = 5;
  reset() {
    this.#value = 0;
  }
  double() {
    const old = this.#value;
    setImmediate(() => {
      this.#value = old * 2; // finds: read-await-write: An update of this.#value was lost…
    });
  }
}

const visits = new Map<string, number>();
async function visit(request: { url: string }) {
  const count = visits.get(request.url) ?? 0;
  await pause();
  visits.set(request.url, count + 1); // finds: read-await-write: …between visits.get(…) and this write.
}

const meter = new Meter();
meter.double();
meter.reset();
await Promise.all([sum([1, 2]), visit({ url: '/' }), visit({ url: '/' })]);
