// Calls its own child process through the proxy whose port is in PROXY_PORT. The header `x-port` tells the proxy where to go.
import { fork } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

if (process.send) {
  const server = createServer(async function handle(request, response) {
    response.write(request.url);
    await sleep(30);
    response.end('.');
  }).listen(0, '127.0.0.1', () => process.send(server.address().port));
  process.on('disconnect', () => server.close().closeAllConnections());
} else {
  const child = fork(import.meta.filename);
  const [port] = await once(child, 'message');
  const url = (path) => `http://127.0.0.1:${process.env.PROXY_PORT}/${path}`;
  const headers = () => ({ 'x-port': port, traceparent: `00-${'5ec2e7ab'.repeat(4)}-${randomBytes(8).toString('hex')}-01` });
  const viaFetch = async (path) => (await fetch(url(path), { headers: headers() })).text();
  async function viaHttp(path) {
    await new Promise((resolve) => get(url(path), { headers: headers() }, (response) => response.resume().on('end', resolve)));
  }
  await Promise.all([viaFetch('a'), viaFetch('b'), viaHttp('c')]);
  await viaFetch('d');
  await viaHttp('e');
  child.disconnect();
}
