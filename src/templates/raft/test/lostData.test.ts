// A server that has run before and has lost its data never votes, and can rejoin.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Server } from '../src/server.ts';
import { LocalCluster } from './support/localCluster.ts';

const members = { a: 'a', b: 'b', c: 'c' };

const put = (server: Server, key: string, value = '') => server.execute({ success: [{ kind: 'put', key, value }] });

async function has(server: Server, key: string): Promise<boolean> {
  const [result] = (await server.read({ key })).results;
  return result?.kind === 'range' && result.count === 1;
}

/** Only the leader and one follower have the key. All servers are down, and that follower has lost its data. */
async function loseCopy(t: TestContext, fill?: (leader: Server) => Promise<void>) {
  const cluster = await LocalCluster.start(t, Object.keys(members));
  const first = await cluster.findLeader();
  const leader = first.node.options.id;
  const [wiped, behind] = Object.keys(members).filter((id) => id !== leader) as [string, string];
  await put(first, 'old');
  await fill?.(first);
  await sleep(100);
  cluster.end(behind);
  await put(first, 'key');
  cluster.end(leader);
  await cluster.loseData(wiped);
  return { cluster, leader, wiped, behind };
}

/** Many election timeouts. */
const waitForElections = () => sleep(1000);

test('a member with an empty folder starts only if that is said to be its first start', async (t) => {
  const { cluster, wiped } = await loseCopy(t);
  // The first attempt must leave nothing that the second one takes for data.
  for (const _ of [1, 2]) await assert.rejects(cluster.add(wiped, members, { isFirstStart: false }), /--first-start.*member\/remove/s);
});

for (const [how, given] of Object.entries({ 'as for its first start': members, 'as a server that waits to be added': {} })) {
  test(`a member that is started again ${how} elects nobody, and an acknowledged write stays`, async (t) => {
    const { cluster, leader, wiped, behind } = await loseCopy(t);
    await cluster.add(wiped, given);
    const other = await cluster.add(behind, members);
    await waitForElections();
    assert.equal(other.node.leaderId, null);
    assert.match(cluster.refusals.get(wiped)!, /has run before.*member\/remove/s);

    await cluster.add(leader, members);
    assert.ok(await has(await cluster.findLeader(), 'key'));
  });
}

test('the servers still know each other after a snapshot has replaced their logs', async (t) => {
  const { cluster, wiped, behind } = await loseCopy(t, async (leader) => {
    for (let number = 0; number < 18; number++) await put(leader, 'large', 'v'.repeat(500_000));
  });
  await cluster.add(wiped, members);
  const other = await cluster.add(behind, members);
  assert.ok(other.node.log.snapshot.lastIncludedIndex > 0);
  await waitForElections();
  assert.deepEqual([...cluster.refusals.keys()], [wiped]);
});

test('a member whose first start is late gets the log', async (t) => {
  const cluster = await LocalCluster.start(t, []);
  for (const id of ['a', 'b']) await cluster.add(id, members);
  await put(await cluster.findLeader(), 'key');
  await cluster.add('c', members);
  await waitForElections();
  cluster.end('a');
  await waitForElections();
  assert.ok(await has(await cluster.findLeader(), 'key'));
  assert.equal(cluster.refusals.size, 0);
});

test('a member rejoins under its id after it was removed, also if another one has missed that', async (t) => {
  const ids = ['a', 'b', 'c', 'd', 'e'];
  const cluster = await LocalCluster.start(t, ids);
  const leader = await cluster.findLeader();
  const [wiped, absent] = ids.filter((id) => id !== leader.node.options.id) as [string, string];
  await put(leader, 'key');
  await waitForElections();
  cluster.end(absent);
  await cluster.loseData(wiped);

  await leader.change({ kind: 'removeServer', id: wiped });
  await waitForElections();
  await cluster.add(wiped, {});
  await leader.change({ kind: 'addServer', id: wiped, address: wiped });
  await cluster.add(absent, {});
  await waitForElections();
  await leader.change({ kind: 'transferLeadership', to: wiped });
  const next = await cluster.findLeader();
  assert.deepEqual([next.node.options.id, await has(next, 'key'), cluster.refusals.size], [wiped, true, 0]);
});
