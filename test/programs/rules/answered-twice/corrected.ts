// The handler answers only if the timeout has not.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer(async (_request, response) => {
  const timer = setTimeout(() => response.writeHead(408).end('timeout'), 10);
  await new Promise((resolve) => setTimeout(resolve, 50));
  clearTimeout(timer);
  if (!response.headersSent) response.end('result');
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
await fetch(url);
server.close();
