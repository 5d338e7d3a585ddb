// Runs one job of Bull whose handler takes a callback, while the top-level code waits for it.

import { once } from 'node:events';
import { createServer, request } from 'node:http';
import Bull from 'bull';
import { redis } from './queues.mjs';

const server = createServer((_, response) => response.end());
await once(server.listen(0, '127.0.0.1').unref(), 'listening');
const options = { host: '127.0.0.1', port: server.address().port, method: 'PUT', agent: false };

const queue = new Bull('parcels', { redis, prefix: crypto.randomUUID() });
queue.process((_, done) => {
  const call = request(options, (response) => response.resume().on('end', done));
  call.end();
});
const job = await queue.add({}, { attempts: 3 });
await job.finished();
await queue.close();
