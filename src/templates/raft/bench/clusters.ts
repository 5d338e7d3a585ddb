// Clusters of three servers to compare: this template and, if it is installed, etcd.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { findFreeAddresses } from '../test/support/freeAddresses.ts';

export interface BenchCluster {
  readonly name: string;
  /** Where clients reach the servers. */
  readonly addresses: readonly string[];
  readonly processes: readonly ChildProcess[];
}

const ids = ['a', 'b', 'c'];

/** Returns null if there is no `etcd` on the PATH. */
export function findEtcdVersion(): string | null {
  const { stdout } = spawnSync('etcd', ['--version'], { encoding: 'utf8' });
  return stdout?.match(/etcd Version: (\S+)/)?.[1] ?? null;
}

export function startTemplate(folder: string): Promise<BenchCluster> {
  const program = join(import.meta.dirname, '../src/main.ts');
  return startCluster('this template', (id, http, members) => {
    const list = ids.map((member) => `${member}=${members[member]}`).join(',');
    return [process.execPath, program, '--id', id, '--first-start', '--folder', join(folder, id), '--http', http, '--members', list];
  });
}

export function startEtcd(folder: string, version: string): Promise<BenchCluster> {
  return startCluster(`etcd ${version}`, (id, http, members) => [
    'etcd',
    ...['--name', id, '--data-dir', join(folder, `etcd-${id}`), '--logger', 'zap', '--log-level', 'error'],
    ...['--listen-client-urls', `http://${http}`, '--advertise-client-urls', `http://${http}`],
    ...['--listen-peer-urls', `http://${members[id]}`, '--initial-advertise-peer-urls', `http://${members[id]}`],
    ...['--initial-cluster', ids.map((member) => `${member}=http://${members[member]}`).join(',')],
  ]);
}

type Command = (id: string, http: string, members: Readonly<Record<string, string>>) => readonly string[];

async function startCluster(name: string, command: Command): Promise<BenchCluster> {
  const free = await findFreeAddresses(2 * ids.length);
  const members = Object.fromEntries(ids.map((id, index) => [id, free[ids.length + index]!]));
  const addresses = free.slice(0, ids.length);
  const processes = ids.map((id, index) => {
    const [program, ...options] = command(id, addresses[index]!, members);
    return spawn(program!, options, { stdio: ['ignore', 'ignore', 'inherit'] });
  });
  return { name, addresses, processes };
}

export async function stopCluster({ processes }: BenchCluster): Promise<void> {
  await Promise.all(
    processes.map(async (server) => {
      server.kill('SIGKILL');
      await once(server, 'exit');
    }),
  );
}
