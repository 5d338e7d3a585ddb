// Two pools, one of threads and one of child processes, whose other tasks wait in their queues.

import { Tinypool } from 'tinypool';
import { takeOrders, work } from './flows.mjs';

export function resize(order) {
  return work(order);
}

// The pool would print each line of a worker once more.
if (process.__tinypool_state__?.isTinypoolWorker) console.log = (text) => performance.mark(text);
else {
  const options = { filename: import.meta.url, name: 'resize', minThreads: 1, maxThreads: 1, env: process.env };
  const pools = ['worker_threads', 'child_process'].map((runtime) => new Tinypool({ ...options, runtime }));
  await takeOrders((order) => pools[order % 2].run(order)); // sends
  await Promise.all(pools.map((pool) => pool.destroy()));
  process.exit();
}
