// Writes and reads per second, and how long each takes, beside etcd: the same clients, requests and machine, in turns.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from '../src/client.ts';
import { type BenchCluster, findEtcdVersion, startEtcd, startTemplate, stopCluster } from './clusters.ts';
import { openConnection, post } from './connection.ts';

const rounds = 5;
const roundMs = 2000;
const value = 'x'.repeat(100);

const encode = (text: string): string => Buffer.from(text).toString('base64');
const requests: Readonly<Record<string, (key: string) => readonly [path: string, body: string]>> = {
  writes: (key) => ['/v3/kv/put', JSON.stringify({ key: encode(key), value: encode(value) })],
  reads: (key) => ['/v3/kv/range', JSON.stringify({ key: encode(key) })],
};

interface Result {
  readonly perSecond: number;
  readonly medianMs: number;
  readonly p99Ms: number;
}

/** Each client starts its next operation when it has the answer to the last one. */
async function measure({ addresses }: BenchCluster, operation: string, clientCount: number): Promise<Result> {
  const latenciesMs: number[] = [];
  const startMs = performance.now();
  async function useStore(_: unknown, index: number): Promise<void> {
    const socket = await openConnection(addresses[index % addresses.length]!);
    const [path, body] = requests[operation]!(`key ${index}`);
    for (let callMs = performance.now(); callMs < startMs + roundMs;) {
      await post(socket, path, body);
      const returnMs = performance.now();
      latenciesMs.push(returnMs - callMs);
      callMs = returnMs;
    }
    socket.destroy();
  }
  await Promise.all(Array.from({ length: clientCount }, useStore));
  const seconds = (performance.now() - startMs) / 1000;
  latenciesMs.sort((a, b) => a - b);
  const percentile = (share: number): number => latenciesMs[Math.floor(latenciesMs.length * share)]!;
  return { perSecond: latenciesMs.length / seconds, medianMs: percentile(0.5), p99Ms: percentile(0.99) };
}

function median(values: readonly number[]): number {
  return Number(values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!.toPrecision(3));
}

/** The clusters take turns, so that a disturbance of the machine affects both. */
async function compare(clusters: readonly BenchCluster[], name: string, clientCount: number): Promise<readonly object[]> {
  const results = clusters.map((): Result[] => []);
  for (let round = 0; round < rounds; round++) {
    for (const [index, cluster] of clusters.entries()) results[index]!.push(await measure(cluster, name, clientCount));
  }
  return results.map((all, index) => ({
    operation: name,
    clients: clientCount,
    system: clusters[index]!.name,
    'per second': median(all.map(({ perSecond }) => perSecond)),
    'median ms': median(all.map(({ medianMs }) => medianMs)),
    '99 % ms': median(all.map(({ p99Ms }) => p99Ms)),
  }));
}

const folder = mkdtempSync(join(tmpdir(), 'raft-bench-'));
const etcdVersion = findEtcdVersion();
if (etcdVersion === null) console.log('There is no etcd to compare with. Debian and Ubuntu have it in the package etcd-server.');
const clusters = [await startTemplate(folder), ...(etcdVersion === null ? [] : [await startEtcd(folder, etcdVersion)])];
// This needs a leader.
for (const { addresses } of clusters) await new Client({ servers: addresses, timeoutMs: 30_000 }).get('key');

console.log('This takes one to two minutes.');
const rows: object[] = [];
for (const clientCount of [1, 32]) {
  for (const name of Object.keys(requests)) rows.push(...(await compare(clusters, name, clientCount)));
}
console.table(rows);
await Promise.all(clusters.map(stopCluster));
rmSync(folder, { recursive: true });
