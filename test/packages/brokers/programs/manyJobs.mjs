// Adds 10,000 jobs to BullMQ, 50 at a time, and handles them in the same process. It is the workload of the benchmark `jobs`.

import { Queue, Worker } from 'bullmq';
import { host, ports } from './flows.mjs';

const jobs = 10_000;
const options = { connection: { host, port: ports.redis }, prefix: `many${process.pid}` };
const queue = new Queue('payments', { ...options, defaultJobOptions: { removeOnComplete: true } });
let added = 0;
let handled = 0;

async function charge({ data }) {
  await data.order;
  if (++handled === jobs) setImmediate(process.exit);
}

async function add() {
  while (added < jobs) await queue.add('charge', { order: added++ });
}

new Worker('payments', charge, { ...options, concurrency: 10 });
await Promise.all(Array.from({ length: 50 }, add));
