// Runs one job with a pipeline of two writes.

import { Redis } from 'ioredis';
import { queues, redis } from './queues.mjs';

const cache = new Redis(redis);
await cache.ping();

async function count() {
  await cache.pipeline().incr('visits').expire('visits', 60).exec();
}

await queues.bullmq('visits', count, 3, {});
await cache.quit();
