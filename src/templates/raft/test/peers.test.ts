// The connections between servers, when the other end is slow, gone, or no server.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Message } from '../src/core/messages.ts';
import { connectPeers, type Peers } from '../src/network/peers.ts';
import type { PeerMessage } from '../src/requests.ts';
import { useFakeClock } from './support/fakeClock.ts';
import { findFreeAddresses } from './support/freeAddresses.ts';

const message = (from: string, to: string, term = 1): Message => ({ from, to, term, kind: 'staleTerm' });

interface Peer extends Peers {
  readonly address: string;
  readonly received: PeerMessage[];
}

async function startPeer(t: TestContext, id: string, at?: string): Promise<Peer> {
  const address = at ?? (await findFreeAddresses(1))[0]!;
  const received: PeerMessage[] = [];
  const peers = await connectPeers(id, address, (each) => received.push(each));
  t.after(peers.close);
  return { ...peers, address, received };
}

/** Repeats what may get lost, as Raft does. */
async function sendUntilReceived(from: Peers, each: PeerMessage, to: Peer): Promise<void> {
  for (; to.received.length === 0; await sleep(20)) from.send(each, to.address);
}

/** Accepts connections, and reads only on demand. */
async function startListener(t: TestContext, accept: (socket: Socket) => void): Promise<string> {
  const sockets: Socket[] = [];
  const listener = createServer((socket) => {
    sockets.push(socket.on('error', () => {}));
    accept(socket);
  }).listen(0, '127.0.0.1');
  t.after(() => {
    listener.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(listener, 'listening');
  return `127.0.0.1:${(listener.address() as AddressInfo).port}`;
}

test('messages arrive in order, and a server that is no member gets replies, too', async (t) => {
  const [a, b] = [await startPeer(t, 'a'), await startPeer(t, 'b')];
  for (const term of [1, 2, 3]) a.send(message('a', 'b', term), b.address);
  while (b.received.length < 3) await sleep(5);
  assert.deepEqual(
    b.received,
    [1, 2, 3].map((term) => message('a', 'b', term)),
  );
  b.send(message('b', 'a'), undefined);
  while (a.received.length === 0) await sleep(5);
});

test('after a restart of the other end, messages arrive again', async (t) => {
  useFakeClock(t);
  const a = await startPeer(t, 'a');
  const b = await startPeer(t, 'b');
  await sendUntilReceived(a, message('a', 'b'), b);
  b.close();
  a.send(message('a', 'b'), b.address);
  await sleep(50);
  await sendUntilReceived(a, message('a', 'b'), await startPeer(t, 'b', b.address));
});

test('a connection whose other end has vanished without a word is replaced', async (t) => {
  useFakeClock(t);
  let connections = 0;
  const address = await startListener(t, (socket) => {
    connections += 1;
    socket.resume();
  });
  const a = await startPeer(t, 'a');
  const startMs = performance.now();
  for (; connections < 2; await sleep(50)) a.send(message('a', 'b'), address);
  const waitedMs = performance.now() - startMs;
  assert.ok(waitedMs > 2000 && waitedMs < 2500, `${waitedMs} ms`);
});

test('what a slow connection cannot take is lost, and does not fill the memory', async (t) => {
  const address = await startListener(t, (socket) => socket.pause());
  const a = await startPeer(t, 'a');
  const request = { kind: 'execute', command: 'x'.repeat(1_000_000) } as const;
  const before = process.memoryUsage().rss;
  for (let count = 0; count < 200; count++) {
    a.send({ kind: 'request', from: 'a', to: 'b', id: count, request }, address);
    await sleep(1);
  }
  assert.ok(process.memoryUsage().rss - before < 100_000_000);
});

test('who sends something else than messages is disconnected', async (t) => {
  const a = await startPeer(t, 'a');
  for (const text of ['GET / HTTP/1.1\n', 'x'.repeat(40_000_000)]) {
    const [host, port] = a.address.split(':') as [string, string];
    const socket = connect(Number(port), host);
    socket.on('error', () => {}).write(text);
    await new Promise((resolve) => socket.on('close', resolve));
  }
  await sendUntilReceived(await startPeer(t, 'b'), message('b', 'a'), a);
});
