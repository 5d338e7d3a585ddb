// One query of a route is slow. The helpers that it goes through are not to blame.

import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';

async function sleep(ms: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
}

async function query(table: string): Promise<void> {
  await sleep(table === 'orders' ? 800 : 1);
}

const server = createServer(async function report(_, response) {
  await query('users');
  await query('orders'); // finds: slow-await: GET /report took …, of which report waited … at request.ts:16.
  response.end();
}).listen(0, '127.0.0.1', () => {
  get(`http://127.0.0.1:${(server.address() as AddressInfo).port}/report`, { agent: false }, (response) => {
response.resume();
server.close();
});
});
