// A timeout without Promise.race, around a request. The server answers the first one only after the second.
// trace-concurrency-ignore-file slow-await -- the first request is meant to be slow
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

const open: ServerResponse[] = [];
const server = createServer((_request, response) => {
  if (open.push(response) === 2) for (const each of open) each.end();
});
await once(server.listen(0, '127.0.0.1').unref(), 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/orders`;

function within<T>(ms: number, work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(reject, ms);
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

for (const ms of [200, 20_000]) {
  try {
    await within(ms, fetch(url, { method: 'POST' })); // finds: continues-after-timeout: POST 127.0.0.1:…/orders went on for … after its timeout had fired.… It ran concurrently with its retry.
  } catch {}
}
