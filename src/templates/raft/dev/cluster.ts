// A cluster for development: server processes at free ports, whose data is deleted when this process ends.

import { type ChildProcess, fork } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { trace } from '../src/annotations.ts';
import type { Report } from '../src/runServer.ts';
import { findFreeAddresses } from '../test/support/freeAddresses.ts';

export interface DevCluster {
  /** Where clients reach the servers. */
  readonly addresses: readonly string[];
  /** Kills the server that was elected last. Waits for the next leader if a majority is left. */
  crashLeader(): Promise<void>;
  stop(): Promise<void>;
}

const isUp = (server: ChildProcess): boolean => server.exitCode === null && server.signalCode === null;

/** Runs `program`, which calls `runServer`, once for each id, and waits for a leader. */
export async function startCluster(program: URL | string, ids: readonly string[] = ['a', 'b', 'c']): Promise<DevCluster> {
  trace.publish({ node: 'client' });
  const free = await findFreeAddresses(2 * ids.length);
  const addresses = free.slice(ids.length);
  const members = ids.map((id, index) => `${id}=${free[index]}`).join();
  const folder = mkdtempSync(join(tmpdir(), 'raft-'));
  const changes = new EventEmitter();
  let leader: { readonly server: ChildProcess; readonly term: number } | undefined;

  const servers = ids.map((id, index) => {
    const flags = ['--id', id, '--members', members, '--http', addresses[index]!, '--folder', join(folder, id)];
    const server = fork(program, flags, { env: { ...process.env, RAFT_DEV_CLUSTER: '1' } });
    server.on('message', ({ term }: Report) => {
      if (term > (leader?.term ?? 0)) leader = { server, term };
      changes.emit('change');
    });
    return server.on('exit', () => changes.emit('change'));
  });
  process.once('SIGINT', () => process.exit(130));
  process.once('exit', () => {
    for (const server of servers) server.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  async function waitForLeader(): Promise<void> {
    while (!(leader && isUp(leader.server)) && servers.filter(isUp).length > ids.length / 2) await once(changes, 'change');
  }

  await waitForLeader();
  if (leader === undefined) throw new Error(`The servers of ${program} have ended before they elected a leader.`);
  return {
    addresses,
    async crashLeader() {
      trace.publish({ intended: 'closed-by-peer', reason: 'The client kills the leader.' });
      if (leader!.server.kill('SIGKILL')) await once(leader!.server, 'exit');
      await waitForLeader();
    },
    async stop() {
      for (const server of servers) if (server.connected) server.disconnect();
      while (servers.some(isUp)) await once(changes, 'change');
    },
  };
}
