// Runs one job with a pipeline. Its second command blocks, so the response to the first one arrives alone.

import { Redis } from 'ioredis';
import { queues, redis } from './queues.mjs';

const cache = new Redis(redis);
await cache.ping();

async function count() {
  await cache.pipeline().incr('visits').xread('BLOCK', 200, 'STREAMS', 'nothing', '$').exec();
}

await queues.bullmq('visits', count, 3, {});
await cache.quit();
