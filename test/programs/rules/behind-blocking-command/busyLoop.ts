// The thread is never idle, but its event loop turns, so it would have read an answer.
import { connectToRedis } from '../../locks/services.ts';

const redis = await connectToRedis();

async function consume(): Promise<void> {
  await redis.blpop('jobs', '0'); // finds: behind-blocking-command: Redis RPUSH at busyLoop.ts:11 has had no response for …: it was sent behind Redis BLPOP, which blocks their connection.
}

async function produce(): Promise<void> {
  await redis.rpush('jobs', 'resize');
}

function compute(): void {
  for (const endMs = performance.now() + 2; performance.now() < endMs; );
  setImmediate(compute);
}

const both = Promise.all([consume(), produce()]);
compute();
console.log('stop me');
await both;
