// A server that is replaced while clients call it.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { useFakeClock } from './support/fakeClock.ts';
import { startClient, startNetwork, startServer, startServerProcess } from './support/service.ts';

test('a server that stops answers its running calls, and new ones go to its successor', async (t) => {
  const { child, port } = await startServerProcess(t);
  const client = startClient(t, port);
  const running = client.write('from the old server');
  await once(child, 'message');
  child.send('shutdown');
  await once(child, 'message');
  await startServer(t, { write: async () => ({ text: 'from the new server' }) }, { port });
  assert.deepEqual(await client.write(''), { text: 'from the new server' });
  const exit = once(child, 'exit');
  child.send('finish');
  assert.deepEqual(await running, { text: 'from the old server' });
  assert.deepEqual(await exit, [0, null]);
});

test('calls that cross the goodbye of a server go to its successor', async (t) => {
  useFakeClock(t);
  const server = await startServer(t);
  const network = await startNetwork(t, server.port);
  const client = startClient(t, network.port);
  await client.write('');
  network.delayMs = 10;
  const stopped = server.stop();
  const calls = Array.from({ length: 64 }, () => client.write(''));
  await startServer(t, { write: async () => ({ text: 'successor' }) }, { port: server.port });
  for (const { text } of await Promise.all(calls)) assert.equal(text, 'successor');
  await stopped;
});
