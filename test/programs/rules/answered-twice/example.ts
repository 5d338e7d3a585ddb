// A timeout answers while the handler is still working.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer(async (_request, response) => {
  setTimeout(() => response.writeHead(408).end('timeout'), 10);
  await new Promise((resolve) => setTimeout(resolve, 50));
  response.on('error', () => {}).end('result'); // finds: answered-twice: A request got two responses: first at example.ts:7, then at example.ts:9.
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
await fetch(url);
server.close();
