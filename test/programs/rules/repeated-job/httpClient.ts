// The client is node:http, and the first call gets no response.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { runJob } from '../../locks/jobs.ts';

let count = 0;
const server = createServer(({ socket }, response) => (++count === 1 ? socket.destroy() : response.end())); // finds: closed-by-peer: The server closed a connection that was in use, so the client got ECONNRESET.
await once(server.listen(0, '127.0.0.1'), 'listening');

async function charge(): Promise<void> {
  const options = { host: '127.0.0.1', port: (server.address() as AddressInfo).port, method: 'POST', agent: false, headers: { 'Idempotency-Key': randomUUID() } };
  const [response] = await once(request(options).end('order 7'), 'response'); // finds: repeated-job: Attempt 2 of charge sent POST … with a new idempotency key, although that call had got no response in attempt 1. // finds: request-failed: The job charge failed: … A later attempt succeeded.
  await once(response.resume(), 'end');
}

await runJob('charge', charge, 1);
server.close();
