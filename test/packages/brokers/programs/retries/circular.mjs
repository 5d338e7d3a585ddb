// A job returns what JSON can't store, and the program ends as soon as the worker reports that.

import { once } from 'node:events';
import { Queue, Worker } from 'bullmq';
import { redis as connection } from './queues.mjs';

const queue = new Queue('circular', { connection });
await queue.obliterate({ force: true });
const result = {};
result.self = result;
const worker = new Worker('circular', async () => result, { connection });
worker.once('error', () => process.exit());
await Promise.all([queue.add('run', {}), once(worker, 'closed')]);
