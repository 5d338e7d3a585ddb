// A server that waits for an event which is over, and a stream that skips its callback.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { Readable, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';

async function listen() {
  const server = createServer().listen(0, '127.0.0.1');
  await sleep(50);
  await once(server, 'listening');
}
async function copy() {
  await pipeline(Readable.from(['a', 'b']), new Transform({ transform(chunk, _encoding, done) { if (String(chunk) === 'a') done(); } }), process.stdout);
}
await Promise.all([listen(), copy()]);
