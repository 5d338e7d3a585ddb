// A response of fetch that nothing reads holds the only connection of its dispatcher.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer({ keepAliveTimeout: 0 }, (_request, response) => response.end(Buffer.alloc(1e6))).listen(0, '127.0.0.1');
await once(server, 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
// Node.js does not export the Agent of undici, but creates one for the first call.
await fetch('data:,');
const { constructor: Agent } = globalThis[Symbol.for('undici.globalDispatcher.2')] ?? globalThis[Symbol.for('undici.globalDispatcher.1')];
const dispatcher = new Agent({ connections: 1 });

export const responses: Response[] = [];
while (responses.length < 2) {
  responses.push(await fetch(url, { dispatcher })); // finds: resource-exhausted: Responses to this request were never read, …
  console.log('stop me');
}
