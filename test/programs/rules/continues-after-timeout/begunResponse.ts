// A shutdown exits while three responses have begun. One would have ended, and the others are streams of events.
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const server = createServer(async (request, response) => {
  response.write('first part\n');
  if (request.url === '/events') await once(response, 'close');
  while (request.url === '/ticks') await sleep(60_000);
  await sleep(60_000);
  response.end('second part\n');
});
await once(server.listen(0, '127.0.0.1'), 'listening');

process.once('SIGTERM', () => process.exit(0)); // finds: continues-after-timeout: The process exited … after SIGTERM, while GET /report was still in progress.

const { port } = server.address() as AddressInfo;
for (const path of ['/events', '/ticks', '/report']) await once(get({ host: '127.0.0.1', port, path }), 'response');
await sleep(300);
process.kill(process.pid, 'SIGTERM');
