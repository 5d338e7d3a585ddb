// Servers together: what clients can rely on when servers, disks and the network fail.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { FailureCode } from '../src/errors.ts';
import type { Transaction } from '../src/kv/transaction.ts';
import type { Server } from '../src/server.ts';
import { LocalCluster } from './support/localCluster.ts';

const put = (key: string, value: string): Transaction => ({ success: [{ kind: 'put', key, value }] });

async function read(server: Server, key: string): Promise<string | undefined> {
  const [result] = (await server.read({ key })).results;
  return result?.kind === 'range' ? result.keyValues[0]?.value : undefined;
}

const failsWith = (code: FailureCode) => ({ name: 'Error', code });

function findFollower({ servers }: LocalCluster, leader: Server): Server {
  return [...servers.values()].find((server) => server !== leader)!;
}

test('a client can write at one server and read at another one', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c']);
  const leader = await cluster.findLeader();
  const follower = findFollower(cluster, leader);
  await follower.execute(put('key', 'value'));
  for (const server of cluster.servers.values()) assert.equal(await read(server, 'key'), 'value');
});

test('what was answered is still there after a power cut of all servers', async (t) => {
  const ids = ['a', 'b', 'c'];
  const cluster = await LocalCluster.start(t, ids);
  const leader = await cluster.findLeader();
  const answered: string[] = [];
  const writes = Array.from({ length: 200 }, async (_, number) => {
    for (let turn = 0; turn < number; turn++) await nextTurn();
    await leader.execute(put(`${number}`, 'value'));
    answered.push(`${number}`);
  });
  // A timer would fire only when all writes are done.
  while (answered.length < 50) await nextTurn();
  for (const id of ids) cluster.cutPower(id);
  const expected = [...answered];
  void Promise.allSettled(writes);
  for (const id of ids) await cluster.add(id, {});
  const next = await cluster.findLeader();
  for (const key of expected) assert.equal(await read(next, key), 'value', `${key} is lost`);
});

test('a write that another leader has replaced fails, and was certainly not executed', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c']);
  const leader = await cluster.findLeader();
  cluster.isolated.add(leader.node.options.id);
  // The new leader starts with an entry of its own, so its first command replaces the second one of these.
  const lost = [1, 2].map(() => assert.rejects(leader.execute(put('key', 'lost')), failsWith('replaced')));
  const next = await cluster.findLeader();
  await next.execute(put('other', 'value'));
  cluster.isolated.clear();
  await Promise.all(lost);
  assert.equal(await read(leader, 'key'), undefined);
});

test('without a majority, the outcome of a write is unknown, and then there is no leader', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c'], { requestTimeoutMs: 300 });
  const leader = await cluster.findLeader();
  for (const id of cluster.servers.keys()) cluster.isolated.add(id);
  await assert.rejects(leader.execute(put('key', 'value')), failsWith('timeout'));
  await assert.rejects(leader.execute(put('key', 'value')), failsWith('noLeader'));
  await assert.rejects(read(leader, 'key'), failsWith('noLeader'));
});

test('a command that a client repeats at another server is executed once', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c']);
  const leader = await cluster.findLeader();
  const once = { session: await leader.openSession(), number: 1, firstUnanswered: 1 };
  const first = await leader.execute(put('key', 'first'), once);
  await leader.execute(put('key', 'second'));
  cluster.cutPower(leader.node.options.id);
  const next = await cluster.findLeader();
  assert.deepEqual(await next.execute(put('key', 'first'), once), first);
  assert.equal(await read(next, 'key'), 'second');
  await assert.rejects(next.execute({}, { session: 99, number: 1, firstUnanswered: 1 }), failsWith('unknownSession'));
});

test('a leader whose disk is full hands over to a server that has space', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c']);
  const leader = await cluster.findLeader();
  cluster.disks.get(leader.node.options.id)!.freeBytes = 10;
  // The others have space, so they can commit this one.
  await leader.execute(put('key', 'value'));
  while (leader.node.role.kind === 'leader') await sleep(10);
  const next = await cluster.findLeader();
  await next.execute(put('key', 'next'));
  assert.equal(await read(next, 'key'), 'next');
});

test('while all disks are full, writes are refused, and then the servers continue', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c'], { requestTimeoutMs: 300 });
  const leader = await cluster.findLeader();
  await leader.execute(put('key', 'value'));
  for (const disk of cluster.disks.values()) disk.freeBytes = 10;
  await assert.rejects(leader.execute(put('key', 'unknown')), failsWith('timeout'));
  // No server can save a vote, so there is no leader.
  while (leader.node.leaderId !== null) await sleep(10);
  await assert.rejects(leader.execute(put('key', 'refused')), failsWith('noSpace'));
  for (const disk of cluster.disks.values()) disk.freeBytes = 100_000;
  await (await cluster.findLeader()).execute(put('key', 'accepted'));
});

test('a server whose disk fails ends, and the others continue', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c'], { requestTimeoutMs: 300 });
  const leader = await cluster.findLeader();
  cluster.disks.get(leader.node.options.id)!.isBroken = true;
  await assert.rejects(leader.execute(put('key', 'value')), failsWith('timeout'));
  const next = await cluster.findLeader();
  assert.notEqual(next, leader);
  await next.execute(put('key', 'value'));
});

test('a leader that hands over is replaced at once', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c']);
  const leader = await cluster.findLeader();
  const { currentTerm } = leader.node;
  const startMs = performance.now();
  await leader.stop();
  assert.ok(performance.now() - startMs < leader.node.options.electionTimeoutMs.min);
  assert.notEqual(leader.node.leaderId, leader.node.options.id);
  assert.equal(leader.node.currentTerm, currentTerm + 1);
});

test('a new server receives a snapshot, and a removed one is not needed any more', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c'], { keptEntries: 2 });
  const leader = await cluster.findLeader();
  // Enough for a snapshot, which replaces these entries.
  const value = 'v'.repeat(500_000);
  for (let number = 0; number < 18; number++) await leader.execute(put(`${number % 3}`, `${number}${value}`));
  // The snapshot is written in the background.
  while (leader.node.log.snapshot.lastIncludedIndex <= 10) await sleep(10);
  const added = await cluster.add('d', {});
  await leader.change({ kind: 'addServer', id: 'd', address: 'd' });
  const removed = findFollower(cluster, leader).node.options.id;
  await leader.change({ kind: 'removeServer', id: removed });
  cluster.end(removed);
  cluster.end(leader.node.options.id);
  await cluster.findLeader();
  assert.equal((await read(added, '2'))?.length, value.length + 2);
});

test('two servers that are removed at the same time leave one after the other', async (t) => {
  const cluster = await LocalCluster.start(t, ['a', 'b', 'c', 'd', 'e']);
  const leader = await cluster.findLeader();
  const removed = [...cluster.servers.keys()].filter((id) => id !== leader.node.options.id).slice(0, 2);
  await Promise.all(removed.map((id) => leader.change({ kind: 'removeServer', id })));
  assert.equal(Object.keys(leader.node.log.lastMembers.members).length, 3);
});
