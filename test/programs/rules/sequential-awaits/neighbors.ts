// Three requests need the user, but not each other.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer((_request, response) => setTimeout(() => response.end('1'), 100)).listen(0, '127.0.0.1');
await once(server, 'listening');
const api = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

async function dashboard() {
  const user = await (await fetch(`${api}/user`)).json();
  const response = await fetch(`${api}/orders/${user}`); // finds: sequential-awaits: dashboard awaits 3 independent calls…
  const orders = await response.json();
  const news = await fetch(`${api}/news/${user}`).then((each) => each.json());
  return { orders, news, offers: await (await fetch(`${api}/offers`)).json() };
}

await dashboard();
server.close();
