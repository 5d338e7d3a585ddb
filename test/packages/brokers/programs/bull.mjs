// Bull, from CommonJS. The first attempt of one job runs until its timeout has passed.

import { createRequire } from 'node:module';
import { finished, host, isWorker, ports, ready, startWorker, takeOrders, unlucky, work } from './flows.mjs';

const Queue = createRequire(import.meta.url)('bull');
const queue = new Queue('payments', { redis: { host, port: ports.redis }, prefix: `bull${isWorker ? process.ppid : process.pid}` });
if (isWorker) {
  const givenUp = new Promise((resolve) => queue.once('failed', resolve));
  queue.process('charge', 5, async ({ data, attemptsMade }) => {
    const expires = data.order === unlucky && attemptsMade === 0;
    if (expires) await givenUp;
    await work(data.order);
    if (expires) finished();
  });
  queue.on('completed', finished);
  ready();
} else {
  const worker = await startWorker(101);
  await takeOrders(async (order) => {
    const options = order === unlucky ? { attempts: 2, timeout: 3000 } : {};
    if (order % 5 === 1)
      await queue.addBulk([{ name: 'charge', data: { order } }]); // sends
    else await queue.add('charge', { order }, options); // sends
  });
  await worker.end();
}
