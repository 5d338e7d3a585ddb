// Run with `node --test src/templates/shared/badNetwork.test.ts`.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { type TestContext, test } from 'node:test';
import { BadNetwork } from './badNetwork.ts';
import { useFakeClock } from './fakeClock.ts';

/** Connects a client to an echo server through a network. */
async function startEcho(t: TestContext): Promise<{ readonly network: BadNetwork; readonly client: Socket }> {
  const listener = createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const network = await BadNetwork.start((listener.address() as AddressInfo).port);
  const client = connect({ port: network.port, host: '127.0.0.1' });
  await once(client, 'connect');
  t.after(() => {
    client.destroy();
    network.close();
    listener.close();
  });
  return { network, client };
}

async function read(socket: Socket, bytes: number): Promise<string> {
  let text = '';
  while (text.length < bytes) text += String((await once(socket, 'data'))[0]);
  return text;
}

test('delays data in both directions', async (t) => {
  useFakeClock(t);
  const { network, client } = await startEcho(t);
  network.delayMs = 20;
  const startMs = performance.now();
  client.write('ping');
  assert.equal(await read(client, 4), 'ping');
  assert.equal(performance.now() - startMs, 40);
});

test('after a cut nothing arrives, and after healing everything does', async (t) => {
  useFakeClock(t);
  const { network, client } = await startEcho(t);
  network.cut('toClient');
  client.write('one');
  const early = read(client, 3);
  const winner = await Promise.race([early, new Promise((resolve) => setTimeout(resolve, 50, 'nothing'))]);
  assert.equal(winner, 'nothing');
  network.heal();
  assert.equal(await early, 'one');
});

test('a closed connection looks open to the other end during a cut', async (t) => {
  useFakeClock(t);
  const { network, client } = await startEcho(t);
  network.cut('toClient');
  client.end();
  await new Promise((resolve) => setTimeout(resolve, 50));
  assert.equal(client.readableEnded, false);
  client.resume();
  network.heal();
  await once(client, 'end');
});

test('a reset breaks existing connections and allows new ones', async (t) => {
  const { network, client } = await startEcho(t);
  const error = once(client, 'error');
  network.reset();
  assert.equal(((await error)[0] as NodeJS.ErrnoException).code, 'ECONNRESET');
  const next = connect({ port: network.port, host: '127.0.0.1' });
  t.after(() => next.destroy());
  next.write('again');
  assert.equal(await read(next, 5), 'again');
});
