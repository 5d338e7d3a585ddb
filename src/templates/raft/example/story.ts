// What happens to every cluster sooner or later. Each function plays one scene and returns what it has measured.

import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from '../src/client.ts';
import type { ServerId } from '../src/core/messages.ts';
import type { StoreHistory } from '../test/support/linearizabilityOfStore.ts';
import type { Cluster } from './cluster.ts';
import { giveUpMs } from './patience.ts';

export interface Scene {
  readonly cluster: Cluster;
  readonly history: StoreHistory;
  readonly noteAnswer: () => void;
}

const key = 'counter';
const incrementEveryMs = 20;

export function connect({ cluster }: Scene): Client {
  return new Client({
    servers: Object.values(cluster.addresses),
    timeoutMs: giveUpMs,
    get attemptTimeoutMs() {
      return 300 * cluster.patience;
    },
  });
}

export async function startCounter(scene: Scene): Promise<void> {
  const client = connect(scene);
  await scene.history.record('first client', client, { kind: 'put', key, value: '0' });
  client.close();
}

/** Counts together with other clients, until the signal. Returns how often, and how long an increment took at most. */
export async function count(scene: Scene, name: string, signal: AbortSignal): Promise<{ increments: number; longestMs: number }> {
  const client = connect(scene);
  let increments = 0;
  let longestMs = 0;
  while (!signal.aborted) {
    const startMs = performance.now();
    await increment(scene, name, client);
    longestMs = Math.max(longestMs, performance.now() - startMs);
    increments += 1;
    scene.noteAnswer();
    await sleep(incrementEveryMs * scene.cluster.patience);
  }
  client.close();
  return { increments, longestMs };
}

async function increment({ history }: Scene, name: string, client: Client): Promise<void> {
  for (let isDone = false; !isDone;) {
    const expected = (await history.record(name, client, { kind: 'get', key })) as string;
    // If another client was faster, the counter no longer has this value.
    isDone = (await history.record(name, client, { kind: 'replace', key, expected, value: `${Number(expected) + 1}` })) as boolean;
  }
}

/** Returns the time until there is another leader. */
export async function loseLeader({ cluster }: Scene): Promise<{ readonly lost: ServerId; readonly afterMs: number }> {
  const startMs = performance.now();
  const { id, term } = cluster.leader;
  performance.mark(`power cut at server ${id}`);
  await cluster.kill(id);
  await cluster.elected(term);
  return { lost: id, afterMs: performance.now() - startMs };
}

/** Returns how long a server needs to get what it has missed. */
export async function returnToCluster({ cluster }: Scene, id: ServerId): Promise<number> {
  const startMs = performance.now();
  await cluster.start(id);
  await cluster.caughtUp(id);
  return performance.now() - startMs;
}

/** The leader and one other server are cut off from the rest. A client still writes to the old leader. */
export async function splitCluster({ cluster }: Scene): Promise<{ readonly minority: readonly ServerId[]; readonly isWritten: boolean }> {
  const { id, term } = cluster.leader;
  const minority = [id, cluster.ids.find((other) => other !== id)!];
  performance.mark(`servers ${minority.join(' and ')} are cut off`);
  await cluster.split(minority);
  // By then the other clients are stuck, and this write stands alone in the diagram.
  await sleep(50);
  performance.mark('write to the old leader');
  const isWritten = await writeToOldLeader(cluster.addresses[id]!, 800 * cluster.patience);
  performance.mark(`the write is ${isWritten ? 'confirmed' : 'not confirmed'}`);
  await cluster.elected(term);
  return { minority, isWritten };
}

async function writeToOldLeader(address: string, timeoutMs: number): Promise<boolean> {
  const client = new Client({ servers: [address], timeoutMs, attemptTimeoutMs: timeoutMs, useSession: false });
  const isWritten = await client.put('lost', 'only two of five servers have this').then(
    () => true,
    () => false,
  );
  client.close();
  return isWritten;
}

/** Returns what has become of the write to the old leader. */
export async function healCluster(scene: Scene): Promise<string | null> {
  const { cluster } = scene;
  performance.mark('the network is whole again');
  await cluster.heal();
  await Promise.all(cluster.ids.map((id) => cluster.caughtUp(id)));
  const client = connect(scene);
  const value = await client.get('lost');
  performance.mark(`the write is ${value === null ? 'gone' : 'there'}`);
  client.close();
  return value;
}
