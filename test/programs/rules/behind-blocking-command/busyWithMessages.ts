// Node.js delivers the queued messages of a port without polling in between, so both answers wait for this thread, and not for Redis.
import { MessageChannel } from 'node:worker_threads';
import { connectToRedis } from '../../locks/services.ts';

const redis = await connectToRedis();

async function consume(): Promise<void> {
  await redis.blpop('filled', '0');
}

async function produce(): Promise<void> {
  await redis.rpush('done', 'resize');
}

const { port1, port2 } = new MessageChannel();
for (let job = 0; job < 80; job++) port2.postMessage(job);
await new Promise((resolve) =>
  port1.on('message', (job) => {
    if (job === 0) resolve(Promise.all([consume(), produce()]));
    for (const endMs = performance.now() + 5; performance.now() < endMs; );
  }),
);
port1.close();
