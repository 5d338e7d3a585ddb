// A shutdown waits for the request in progress, and only then ends the stream and exits.
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const log = createWriteStream('orders.log');
const server = createServer(async (_request, response) => {
  process.kill(process.pid, 'SIGTERM');
  await sleep(40);
  await writeFile('order.txt', '');
  log.write('ordered\n');
  response.end();
});
await once(server.listen(0, '127.0.0.1'), 'listening');

process.once('SIGTERM', async () => {
  await once(server.close(), 'close');
  await once(log.end(), 'close');
  process.exit(0);
});

const { port } = server.address() as AddressInfo;
request({ host: '127.0.0.1', port, method: 'POST', agent: false }, (response) => response.resume()).end();
