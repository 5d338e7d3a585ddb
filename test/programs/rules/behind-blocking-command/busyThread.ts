// The list has an item, so nothing blocks the connection. The answers are late because the program computes.
import { connectToRedis } from '../../locks/services.ts';

const redis = await connectToRedis();

async function consume(): Promise<void> {
  await redis.blpop('filled', '0');
}

async function produce(): Promise<void> {
  await redis.rpush('jobs', 'resize');
}

const both = Promise.all([consume(), produce()]);
for (const endMs = Date.now() + 300; Date.now() < endMs; );
await both;
