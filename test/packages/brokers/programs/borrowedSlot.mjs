// Each request borrows a token from a list of Redis, and returns it.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { Redis } from 'ioredis';
import { host, ports } from './flows.mjs';

const redis = new Redis(ports.redis, host);
const key = `tokens${process.pid}`;
await redis.lpush(key, 'first');
const server = createServer(async (request, response) => {
  await redis.brpop(key, 0);
  await redis.lpush(key, request.url);
  response.end();
});
await once(server.listen(0, host), 'listening');
for (const path of ['a', 'b']) await fetch(`http://${host}:${server.address().port}/${path}`);
process.exit();
