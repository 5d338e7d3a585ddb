// Real server processes, to which everything happens that can happen, and clients that must not notice more than slow answers.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster } from '../example/cluster.ts';
import { faults, mend } from '../example/faults.ts';
import { Client } from '../src/client.ts';
import type { ServerId } from '../src/core/messages.ts';
import { Random } from './simulation/random.ts';
import { StoreHistory } from './support/linearizabilityOfStore.ts';
import { SafetyMonitor, type Violation } from './support/monitor.ts';

/** Longer runs find more: set the environment variable CHAOS_SECONDS to 600. */
const chaosMs = 1000 * Number(process.env['CHAOS_SECONDS'] ?? 8);
const keys = ['a', 'b', 'c'];
const random = new Random(Date.now());

test('no acknowledged write is lost when all servers lose their power at once', async (t) => {
  await checkDuring(t, async (cluster) => {
    for (let round = 0; round < 2; round++) {
      await faults['slow']!.run(cluster, cluster.ids);
      await sleep(300);
      await faults['kill']!.run(cluster, cluster.ids);
      const { term } = cluster.leader;
      await mend(cluster);
      await cluster.elected(term);
    }
  });
});

test('a leader that is cut off does not answer with old values', async (t) => {
  await checkDuring(t, async (cluster) => {
    for (let round = 0; round < 3; round++) {
      const { id, term } = cluster.leader;
      await cluster.split([id]);
      await cluster.elected(term);
      await sleep(300);
      await cluster.heal();
      await sleep(100);
    }
  });
});

test('a leader that stands still is replaced, catches up when it continues, and can be stopped while it stands still', async (t) => {
  await checkDuring(t, async (cluster) => {
    const { id, term } = cluster.leader;
    cluster.pause(id);
    cluster.pause(id);
    await cluster.elected(term);
    cluster.resume(id);
    await cluster.caughtUp(id);
    cluster.pause(id);
    await cluster.stop(id);
    assert.equal(cluster.isUp(id), false);
    await cluster.start(id);
  });
});

test('a cluster under chaos behaves like a single copy of the data, and recovers', async (t) => {
  await checkDuring(t, async (cluster, log) => {
    const running: Promise<unknown>[] = [];
    for (const endMs = performance.now() + chaosMs; performance.now() < endMs;) {
      const name = random.chance(0.25) ? 'mend' : random.pick(Object.keys(faults));
      const victims = chooseVictims(cluster);
      log.push(`${name} ${victims.join(' ')}`);
      running.push(faults[name]!.run(cluster, victims));
      // Some faults come together, and others leave time for an election.
      await sleep(random.chance(0.5) ? random.between(0, 50) : random.between(300, 900));
    }
    await mend(cluster);
    await Promise.all(running);
  });
});

/** Two servers, and sometimes more. The leader is the most interesting one. */
function chooseVictims({ ids, leader }: Cluster): readonly ServerId[] {
  const shuffled = ids.toSorted(() => random.next() - 0.5);
  const others = shuffled.filter((id) => id !== leader.id);
  const order = random.chance(0.5) ? [leader.id, ...others] : shuffled;
  return order.slice(0, random.pick([2, 2, 3, 5]));
}

/** Clients use a cluster while something happens to it. Then they must get answers again, and all answers must fit together. */
async function checkDuring(t: TestContext, happen: (cluster: Cluster, log: string[]) => Promise<void>): Promise<void> {
  const violations: Violation[] = [];
  const monitor = new SafetyMonitor();
  const cluster = await Cluster.start(['1', '2', '3', '4', '5'], (server, observation) => {
    const violation = monitor.observe(server, observation);
    if (violation !== null) violations.push(violation);
  });
  t.after(() => cluster.close());
  await cluster.elected(0);
  const history = new StoreHistory();
  const end = new AbortController();
  const clients = cluster.ids.flatMap((_, index) => [
    read(cluster, history, index, end.signal),
    write(cluster, history, index, end.signal),
  ]);
  const log: string[] = [];
  await happen(cluster, log);
  end.abort();
  await Promise.all(clients);
  const reader = connect(cluster, 0);
  for (const key of keys) await history.record('last reader', reader, { kind: 'get', key });
  reader.close();

  const unanswered = [...history.operations].filter(({ returnNs }) => returnNs === null).length;
  t.diagnostic(`${history.operations.size} operations, ${unanswered} without an answer, ${cluster.leader.term} terms`);
  assert.deepEqual(violations, [], log.join('\n'));
  assert.deepEqual(history.check(), { kind: 'linearizable' }, log.join('\n'));
}

/** Each client prefers another server, so that some of them stay with an old leader. */
function connect(cluster: Cluster, index: number): Client {
  const addresses = Object.values(cluster.addresses);
  return new Client({ servers: [...addresses.slice(index), ...addresses.slice(0, index)], timeoutMs: 3000, attemptTimeoutMs: 300 });
}

async function read(cluster: Cluster, history: StoreHistory, index: number, end: AbortSignal): Promise<void> {
  const client = connect(cluster, index);
  while (!end.aborted) {
    // After an error, the history contains an operation with unknown outcome.
    await history.record(`reader ${index}`, client, { kind: 'get', key: random.pick(keys) }).catch(() => null);
    await sleep(random.between(0, 20));
  }
  client.close();
}

async function write(cluster: Cluster, history: StoreHistory, index: number, end: AbortSignal): Promise<void> {
  const client = connect(cluster, index);
  const name = `writer ${index}`;
  for (let number = 1; !end.aborted; number++) {
    const [key, value] = [random.pick(keys), `${index}: ${number}`];
    const change = random.chance(0.5)
      ? history.record(name, client, { kind: 'put', key, value })
      : replace(history, name, client, key, value);
    await change.catch(() => null);
    await sleep(random.between(0, 20));
  }
  client.close();
}

async function replace(history: StoreHistory, name: string, client: Client, key: string, value: string): Promise<void> {
  const expected = (await history.record(name, client, { kind: 'get', key })) as string;
  await history.record(name, client, { kind: 'replace', key, expected, value });
}
