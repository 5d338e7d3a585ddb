// Promises the order of connect, accept, timeout, error and close on TCP sockets and servers.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { check, closed, inOrder, listen, never, range, readAll } from './parts/checks.mjs';
import { socketPair } from './parts/sockets.mjs';

const host = '127.0.0.1';

check('a client connects before it reads', async () => {
  const server = createServer((socket) => socket.pipe(socket));
  const client = connect(await listen(server), 'localhost');
  const events = ['connect', 'ready', 'data', 'end', 'close'];
  const step = inOrder('events of a client', events);
  for (const event of events) client.once(event, () => step(event));
  client.end('written before connect');
  assert.equal(String(await readAll(client)), 'written before connect');
  server.close();
});

check('a server accepts in the order of connecting, and closes after its connections', async () => {
  const accepted = [];
  const server = createServer((socket) => accepted.push(socket.resume()));
  const port = await listen(server);
  const clients = [];
  for (const index of range(4)) await once((clients[index] = connect(port, host).resume()), 'connect');
  while (accepted.length < 4) await once(server, 'connection');
  assert.deepEqual(accepted.map((socket) => socket.remotePort), clients.map((socket) => socket.localPort));
  server.close();
  for (const client of clients) client.end();
  await once(server, 'close');
  assert.ok(accepted.every((socket) => socket.destroyed));
});

check('a port without a server refuses', async () => {
  // The server of the pair is closed, but its accepted socket keeps the port from being given to anybody else.
  const pair = await socketPair();
  const refused = connect(pair[1].localPort, host).on('connect', never('connected to nothing'));
  const step = inOrder('events of a refused socket', ['ECONNREFUSED', 'close true']);
  refused.on('error', (error) => step(error.code)).on('close', (hadError) => step(`close ${hadError}`));
  await closed(refused);
  for (const socket of pair) socket.destroy();
});

check('a port in use is an error', async () => {
  const server = createServer();
  await assert.rejects(once(createServer().listen(await listen(server), host), 'listening'), { code: 'EADDRINUSE' });
  server.close();
});

check('a socket that is destroyed while it connects never connects', async () => {
  const server = createServer((socket) => socket.on('error', () => {}).resume());
  const client = connect(await listen(server), host).on('connect', never('connect came after destroy'));
  await new Promise((resolve) => process.nextTick(resolve));
  await closed(client.destroy());
  server.close();
});

check('a reset reaches the peer as an error', async () => {
  const [client, accepted] = await socketPair();
  client.resetAndDestroy();
  await assert.rejects(readAll(accepted), { code: 'ECONNRESET' });
});

check('an idle socket times out, not early, and stays open', async () => {
  const [client, accepted] = await socketPair();
  accepted.setTimeout(5, never('a timeout came that was turned off')).setTimeout(0);
  const start = performance.now();
  await once(client.setTimeout(20), 'timeout');
  assert.ok(performance.now() - start >= 18);
  await sleep(1);
  client.resume().end('still open');
  assert.equal(String(await readAll(accepted)), 'still open');
});
