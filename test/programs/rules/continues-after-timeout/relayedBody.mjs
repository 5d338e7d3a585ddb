// A proxy stops reading the body of its upstream when its client leaves, but does not cancel it.
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';

const listen = async (server) => `http://127.0.0.1:${(await once(server.listen(0, '127.0.0.1'), 'listening')) && server.address().port}`;
const upstream = createServer(async (_request, response) => {
  for (let part = 0; part < 80 && !response.destroyed; part++) await delay(10, response.write('part'));
  response.end();
});
const origin = await listen(upstream);

const proxy = createServer(async (request, response) => {
  const { body } = await fetch(`${origin}/events`);
  const reader = body.getReader();
  let part = await reader.read();
  while (!part.done && !response.destroyed) {
    response.write(part.value);
    part = await reader.read(); // finds: continues-after-timeout: … went on for … after its client had disconnected.
  }
  if (request.url === '/cancels') await reader.cancel();
});
const address = await listen(proxy);

for (const path of ['/cancels', '/forgets']) {
  const [response] = await once(get(address + path), 'response');
  await once(response, 'data');
  response.destroy();
}
await delay(1000);
for (const server of [proxy, upstream]) server.close();
