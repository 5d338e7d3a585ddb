// The job is pushed on the connection that waits for it.
import { connectToRedis } from '../../locks/services.ts';

const redis = await connectToRedis();

async function consume(): Promise<void> {
  await redis.blpop('jobs', '0'); // finds: behind-blocking-command: Redis RPUSH at example.ts:11 has had no response for …: it was sent behind Redis BLPOP, which blocks their connection.
}

async function produce(): Promise<void> {
  await redis.rpush('jobs', 'resize');
}

const both = Promise.all([consume(), produce()]);
console.log('stop me');
await both;
