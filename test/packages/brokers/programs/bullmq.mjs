// BullMQ: single adds, bulks and flows. An add that the queue drops as a duplicate follows each fifth order.

import { FlowProducer, Queue, Worker } from 'bullmq';
import { finished, host, isWorker, ports, ready, startWorker, takeOrders, unlucky, work } from './flows.mjs';

const connection = { host, port: ports.redis };
const prefix = `bullmq${isWorker ? process.ppid : process.pid}`;
if (isWorker) {
  async function charge({ data, attemptsMade }) {
    await work(data.order);
    if (data.order === unlucky && attemptsMade === 0) throw new RangeError('declined');
  }
  await new Worker('payments', charge, { connection, prefix, concurrency: 5 }).on('completed', finished).waitUntilReady();
  ready();
} else {
  const worker = await startWorker();
  const queue = new Queue('payments', { connection, prefix });
  const flows = new FlowProducer({ connection, prefix });
  await takeOrders(async (order) => {
    const job = { name: 'charge', data: { order }, opts: { attempts: 2 } };
    if (order % 5 === 0) {
      await queue.add('charge', { order }, { jobId: `once${order}` }); // sends
      if (order >= 100) await queue.add('charge', { order }, { jobId: `once${order - 100}` });
    } else if (order % 5 === 1)
      await queue.addBulk([job]); // sends
    else if (order % 5 === 3)
      await flows.add({ ...job, queueName: 'payments' }); // sends
    else await queue.add(job.name, job.data, job.opts); // sends
  });
  await worker.end();
}
