// A request hangs in a server whose handler never releases.
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Semaphore } from '../../locks/locks.ts';

const pool = new Semaphore(1);
let requests = 0;
const server = createServer((_, response) => {
  pool.acquire().then(() => response.end()); // finds: resource-exhausted: Calls are blocked at pool.acquire()…
  if (++requests === 2) console.log('stop me');
});

server.listen(0, '127.0.0.1', () => {
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  get(url, () => get(url));
});
