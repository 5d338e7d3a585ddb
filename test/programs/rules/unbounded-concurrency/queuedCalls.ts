// The calls give up while they wait in the queue of an agent, behind one that is never answered.
import { once } from 'node:events';
import { Agent, createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer(() => {});
await once(server.listen(0, '127.0.0.1'), 'listening');
const { port } = server.address() as AddressInfo;
const agent = new Agent({ maxSockets: 1 });

function load(id: number): Promise<unknown> {
  return new Promise((resolve) => get({ host: '127.0.0.1', port, path: `/${id}`, agent, signal: AbortSignal.timeout(200) }).on('error', resolve));
}

await Promise.all(Array.from({ length: 120 }, (_, id) => load(id))); // finds: unbounded-concurrency: Top-level code started so many calls that 119 waited for a connection to 127.0.0.1:…, and … of them failed.
server.unref();
