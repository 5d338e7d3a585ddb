// More than a thousand calls of fetch wait for the two connections of their dispatcher.
import { once } from 'node:events';
import { createServer } from 'node:http';

const server = createServer((_request, response) => response.end());
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}/items`;
await (await fetch(url)).text();
const { constructor: Agent } = globalThis[Symbol.for('undici.globalDispatcher.2')] ?? globalThis[Symbol.for('undici.globalDispatcher.1')];
const dispatcher = new Agent({ connections: 2 });

async function load() {
  await (await fetch(url, { dispatcher })).text();
}

await Promise.all(Array.from({ length: 1200 }, load)); // finds: unbounded-concurrency: Top-level code started so many calls that … waited for a connection to 127.0.0.1:…
server.close().closeAllConnections();
