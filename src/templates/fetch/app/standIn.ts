// A stand-in for your API, on this machine. It refuses its third request with status 429.

import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';

let requests = 0;

const server = createServer(async (request, response) => {
  const { customer } = Object(await json(request).catch(() => undefined));
  if (++requests === 3) return void response.writeHead(429, { 'retry-after': '1' }).end();
  const orders = [1, 2].map((number) => ({
    id: `${customer}-${number}`,
    total: { cents: 450 * number },
    note: 'not needed',
  }));
  response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ orders }));
});

server.listen(0, '127.0.0.1', () => {
  const { port } = server.address() as AddressInfo;
  process.send!({ kind: 'listening', origin: `http://127.0.0.1:${port}` });
});
process.once('disconnect', () => process.exit());
