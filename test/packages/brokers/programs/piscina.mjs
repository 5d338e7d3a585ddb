// A pool of two threads, whose other tasks wait in its queue.

import { writeSync } from 'node:fs';
import { Piscina } from 'piscina';
import { takeOrders, work } from './flows.mjs';

export function resize(order) {
  return work(order);
}

// The main thread would print each line of a worker once more.
if (Piscina.isWorkerThread) console.log = (text) => writeSync(1, `${text}\n`);
else {
  const pool = new Piscina({ filename: import.meta.url, name: 'resize', minThreads: 2, maxThreads: 2 });
  await takeOrders((order) => pool.run(order)); // sends
  process.exit();
}
