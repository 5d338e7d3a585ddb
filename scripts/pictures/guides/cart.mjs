// The program of the guide "A request or a script is slow": one of several requests waits long for its prices.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

async function loadItems() {
  await sleep(30);
}

async function loadPrices(id) {
  await sleep(id === '3' ? 700 : 40);
}

const server = createServer(async function showCart(request, response) {
  await loadItems();
  await loadPrices(request.url.split('/')[2]);
  response.end();
});
await once(server.listen(0, '127.0.0.1'), 'listening');
for (const id of [1, 2, 3, 4]) await fetch(`http://127.0.0.1:${server.address().port}/cart/${id}`);
await sleep(Number(process.env.LINGER_MS ?? 0));
server.close();
