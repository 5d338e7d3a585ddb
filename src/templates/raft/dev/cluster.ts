// A cluster for development: server processes at free ports, whose data is deleted when this process ends.

import { type ChildProcess, fork } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { trace } from '../src/annotations.ts';
import type { Report } from '../src/devReports.ts';
import { findFreeAddresses } from '../test/support/freeAddresses.ts';
import { StateCheck } from './stateCheck.ts';

export interface DevCluster {
  /** Where clients reach the servers. */
  readonly addresses: readonly string[];
  /** Kills the server that was elected last. Waits for the next leader if a majority is left. */
  crashLeader(): Promise<void>;
  /** First lets the servers catch up, so that their last states are compared too. */
  stop(): Promise<void>;
}

/** A server that was removed from the cluster never catches up. */
const catchUpMs = 10_000;

const isUp = (server: ChildProcess): boolean => server.exitCode === null && server.signalCode === null;

/**
 * Runs `program`, which calls `runServer`, once for each id, and waits for a leader.
 * A wrong machine, such as one whose states differ between servers, is an uncaught error in this process.
 */
export async function startCluster(program: URL | string, ids: readonly string[] = ['a', 'b', 'c']): Promise<DevCluster> {
  trace.publish({ node: 'client' });
  // Trace Concurrency opens the run at the first command, and leaves out the reports that compare the states.
  trace.publish({ title: 'Raft', view: 'messages', at: 'appended' });
  trace.publish({ hide: 'stateHash' });
  trace.publish({ intended: 'request-failed', reason: 'A server refuses a request while it knows no leader, and the client tries again.' });
  const free = await findFreeAddresses(2 * ids.length);
  const addresses = free.slice(ids.length);
  const members = ids.map((id, index) => `${id}=${free[index]}`).join();
  const folder = mkdtempSync(join(tmpdir(), 'raft-'));
  const changes = new EventEmitter();
  const states = new StateCheck();
  let hasFailed = false;
  let leader: { readonly server: ChildProcess; readonly term: number } | undefined;

  const servers = ids.map((id, index) => {
    const flags = ['--id', id, '--first-start', '--members', members, '--http', addresses[index]!, '--folder', join(folder, id)];
    const server = fork(program, flags, { env: { ...process.env, RAFT_DEV_CLUSTER: '1' } });
    server.on('message', (report: Report) => {
      if (report.kind === 'elected' && report.term > (leader?.term ?? 0)) leader = { server, term: report.term };
      if (report.kind === 'badMachine') fail(report.message);
      if (report.kind === 'stateHash') {
        const difference = states.add(id, report);
        if (difference !== undefined) fail(difference);
      }
      changes.emit('change');
    });
    return server.on('exit', () => changes.emit('change'));
  });
  process.once('SIGINT', () => process.exit(130));
  process.once('exit', () => {
    for (const server of servers) server.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  const hasMajority = (): boolean => servers.filter(isUp).length > ids.length / 2;

  /** A test runner outlives an uncaught error, and must not wait for the servers. */
  function fail(message: string): void {
    if (hasFailed) return;
    hasFailed = true;
    for (const server of servers) if (server.connected) server.disconnect();
    throw new Error(message);
  }

  /** A follower learns that an entry is committed only with the leader's next message. */
  async function waitForStates(): Promise<void> {
    const findLagging = () => ids.filter((id, index) => isUp(servers[index]!) && states.lastIndexOf(id) < states.lastIndex);
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      changes.emit('change');
    }, catchUpMs);
    while (findLagging().length > 0 && hasMajority() && !isLate) await once(changes, 'change');
    clearTimeout(timer);
    for (const id of findLagging())
      console.warn(`Server ${id} lags behind. Its state was compared only up to entry ${states.lastIndexOf(id)}.`);
  }

  async function waitForLeader(): Promise<void> {
    while (!(leader && isUp(leader.server)) && hasMajority()) await once(changes, 'change');
  }

  await waitForLeader();
  if (leader === undefined) throw new Error(`The servers of ${program} have ended before they elected a leader.`);
  return {
    addresses,
    async crashLeader() {
      trace.publish({ intended: 'closed-by-peer', reason: 'The client kills the leader.' });
      trace.publish({ intended: 'left', reason: 'The other servers keep calling the leader that the client has killed.' });
      if (leader!.server.kill('SIGKILL')) await once(leader!.server, 'exit');
      await waitForLeader();
    },
    async stop() {
      // The leader's report on the last command may have arrived together with its answer.
      await setImmediate();
      await waitForStates();
      for (const server of servers) if (server.connected) server.disconnect();
      while (servers.some(isUp)) await once(changes, 'change');
    },
  };
}
