// A shutdown ends a stream and exits, while requests still need both.
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { createServer, request, type ServerResponse } from 'node:http';
import { type AddressInfo, connect } from 'node:net';

const log = createWriteStream('orders.log').on('error', () => {});
const stopping = new AbortController();
let arrived = 0;

async function order(path: string | undefined, response: ServerResponse): Promise<void> {
  if (++arrived === 2) process.kill(process.pid, 'SIGTERM');
  await once(server, path === '/short' ? 'stopping' : 'paid');
  log.write(`${stopping.signal.aborted}\n`);
  response.end();
}

const server = createServer((incoming, response) => order(incoming.url, response));
await once(server.listen(0, '127.0.0.1'), 'listening');
const { port } = server.address() as AddressInfo;
const idle = connect(port, '127.0.0.1');

process.once('SIGTERM', async () => {
  stopping.abort();
  idle.destroy();
  log.end(); // finds: continues-after-timeout: The shutdown closed a connection or stream while POST /short still needed it.
  server.emit('stopping');
  await once(short, 'response');
  process.exit(0); // finds: continues-after-timeout: The process exited … after SIGTERM, while POST /long was still in progress.
});

const [short] = ['/short', '/long'].map((path) => request({ host: '127.0.0.1', port, path, method: 'POST' }).end());
