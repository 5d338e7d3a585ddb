// Tests of the client with a real server, some of whose answers get lost.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, ClientError, type ClientOptions } from '../src/client.ts';
import { maxSessions } from '../src/kv/sessions.ts';
import { serveHttp } from '../src/network/http.ts';
import { type Server, startServer } from '../src/server.ts';
import { useFakeClock } from './support/fakeClock.ts';
import { findFreeAddresses, reserveClosedAddress } from './support/freeAddresses.ts';

const unusedAddress = await reserveClosedAddress();

/** A cluster of one server. */
async function startCluster(t: TestContext): Promise<{ readonly server: Server; readonly address: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-client-'));
  const server = await startServer({
    id: 'a',
    folder,
    members: { a: '' },
    isFirstStart: true,
    send() {},
    electionTimeoutMs: { min: 1, max: 2 },
    heartbeatMs: 1000,
  });
  while (server.node.leaderId === null) await sleep(1);
  const [address] = (await findFreeAddresses(1)) as [string];
  const stopHttp = await serveHttp(server, address);
  t.after(async () => {
    stopHttp();
    await server.stop();
    rmSync(folder, { recursive: true });
  });
  return { server, address };
}

/** Returns an address that passes requests on to the server, but closes the connection instead of answering writes. */
async function loseAnswers(t: TestContext, address: string): Promise<string> {
  const listener = createServer((incoming, response) => {
    const forwarded = request(`http://${address}${incoming.url}`, { method: 'POST', headers: incoming.headers }, (answer) => {
      if (incoming.url === '/v3/kv/put') answer.resume().on('end', () => response.destroy());
      else answer.pipe(response);
    });
    incoming.pipe(forwarded);
  });
  listener.listen(0, '127.0.0.1');
  t.after(() => listener.close());
  await once(listener, 'listening');
  return `127.0.0.1:${(listener.address() as AddressInfo).port}`;
}

function connect(t: TestContext, options: ClientOptions): Client {
  const client = new Client(options);
  t.after(() => client.close());
  return client;
}

test('reads, writes and replaces values', async (t) => {
  const { address } = await startCluster(t);
  const client = connect(t, { servers: [address] });
  assert.equal(await client.get('ключ'), null);
  await client.put('ключ', '');
  assert.equal(await client.get('ключ'), '');
  assert.equal(await client.replace('lock', null, 'a'), true);
  assert.equal(await client.replace('lock', null, 'b'), false);
  assert.equal(await client.replace('ключ', '', 'värde'), true);
  assert.equal(await client.replace('ключ', '', 'other'), false);
  assert.equal(await client.get('ключ'), 'värde');
});

test('asks the next server if one is down', async (t) => {
  useFakeClock(t);
  const { address } = await startCluster(t);
  const client = connect(t, { servers: [unusedAddress, address], useSession: false });
  await client.put('key', 'value');
  assert.equal(await client.get('key'), 'value');
});

test('repeats a write whose answer is lost, and it is executed once', async (t) => {
  useFakeClock(t);
  const { server, address } = await startCluster(t);
  const client = connect(t, { servers: [await loseAnswers(t, address), address] });
  await client.put('key', 'value');
  assert.equal(await readVersion(server), 1);
});

test('without a session, does not repeat a write that may have been executed', async (t) => {
  const { server, address } = await startCluster(t);
  const client = connect(t, { servers: [await loseAnswers(t, address), address], useSession: false });
  await assert.rejects(client.put('key', 'value'), (error) => error instanceof ClientError && error.executed === 'maybe');
  assert.equal(await readVersion(server), 1);
});

test('gives up in time, and knows if nothing was executed', async (t) => {
  useFakeClock(t);
  const client = connect(t, { servers: [unusedAddress], timeoutMs: 100 });
  const startMs = performance.now();
  await assert.rejects(client.put('key', 'value'), (error) => error instanceof ClientError && error.executed === 'never');
  assert.ok(performance.now() - startMs <= 100);
});

test('opens a new session when the servers have forgotten the old one', async (t) => {
  const { server, address } = await startCluster(t);
  const client = connect(t, { servers: [address] });
  await client.put('key', '1');
  await Promise.all(Array.from({ length: maxSessions }, () => server.openSession()));
  await assert.rejects(client.put('key', '2'), /The session has ended/);
  await client.put('key', '3');
  assert.equal(await client.get('key'), '3');
});

/** Returns how often the key was written. */
async function readVersion(server: Server): Promise<number> {
  const { results } = await server.read({ key: 'key' });
  return results[0]!.kind === 'range' ? results[0].keyValues[0]!.version : 0;
}
