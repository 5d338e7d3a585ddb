// A cluster of server processes on this machine, with a handle for everything that can go wrong.

import { type ChildProcess, fork } from 'node:child_process';
import { EventEmitter, on, once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeOf, trace } from '../src/annotations.ts';
import type { ServerId } from '../src/core/messages.ts';
import type { Observation, Observe } from '../src/observation.ts';
import { findFreeAddresses } from '../test/support/freeAddresses.ts';
import type { DiskState, Faults, Link, Order, Report, ServerSettings } from './server.ts';

/** Windows can only kill a process. So there, a message asks a server to stop or to pause. */
const hasSignals = process.platform !== 'win32';
const perfect: Link = { lossRate: 0, delayMs: 0 };
export const cut: Link = { lossRate: 1, delayMs: 0 };

export interface Leader {
  readonly id: ServerId;
  readonly term: number;
}

export class Cluster {
  readonly ids: readonly ServerId[];
  /** Where clients reach the servers. */
  readonly addresses: Readonly<Record<ServerId, string>>;
  /** The server that was elected last. It may have lost its office without knowing, or be down. */
  leader: Leader = { id: '', term: 0 };
  /** The last entry that each server has executed. */
  readonly applied = new Map<ServerId, number>();
  /** Multiplies the timeouts of servers and clients. The environment variable PATIENCE sets the first value. */
  patience: number = Math.max(1, Number(process.env['PATIENCE']) || 1);
  readonly #members: Readonly<Record<ServerId, string>>;
  readonly #folder = mkdtempSync(join(tmpdir(), 'raft-'));
  readonly #observe: Observe;
  readonly #reports = new EventEmitter();
  readonly #processes = new Map<ServerId, ChildProcess>();
  readonly #paused = new WeakSet<ChildProcess>();
  readonly #ending = new Map<ServerId, Promise<unknown>>();
  readonly #links = new Map<string, Link>();
  readonly #disks = new Map<ServerId, DiskState>();

  static async start(ids: readonly ServerId[], observe: Observe): Promise<Cluster> {
    const cluster = new Cluster(ids, await findFreeAddresses(2 * ids.length), observe);
    await Promise.all(ids.map((id) => cluster.start(id)));
    return cluster;
  }

  private constructor(ids: readonly ServerId[], addresses: readonly string[], observe: Observe) {
    this.ids = ids;
    this.addresses = Object.fromEntries(ids.map((id, index) => [id, addresses[index]!]));
    this.#members = Object.fromEntries(ids.map((id, index) => [id, addresses[ids.length + index]!]));
    this.#observe = observe;
  }

  isUp(id: ServerId): boolean {
    return this.#processes.has(id);
  }

  /** Starts a server that is down, with what is on its disk. */
  async start(id: ServerId): Promise<void> {
    await this.#ending.get(id);
    if (this.isUp(id)) return;
    const [http, folder] = [this.addresses[id]!, join(this.#folder, id)];
    const settings: ServerSettings = { id, members: this.#members, http, folder, faults: this.#faultsOf(id) };
    const server = fork(`${import.meta.dirname}/server.ts`, [JSON.stringify(settings)], {
      stdio: [hasSignals ? 'inherit' : 'pipe', 'inherit', 'inherit', 'ipc'],
    });
    // The process may end before it continues.
    server.stdin?.on('error', () => {});
    // Faults wait for their confirmation while a server is paused.
    server.setMaxListeners(Number.POSITIVE_INFINITY);
    this.#processes.set(id, server);
    server.on('message', (message: Report) => {
      if (typeof message === 'string') return;
      for (const observation of message) this.#observed(id, observation);
      this.#reports.emit('report');
    });
    server.once('exit', () => this.#processes.delete(id));
    await received(server, 'started');
    if (server.exitCode) throw new Error(`Server ${id} did not start.`);
  }

  /** What the server has not saved is lost, as in a power cut. */
  kill(id: ServerId): Promise<void> {
    return this.#end(id, (server) => server.kill('SIGKILL'));
  }

  /** If the server is the leader, it hands over first. */
  stop(id: ServerId): Promise<void> {
    return this.#end(id, (server) => (hasSignals ? server.kill('SIGTERM') : send(server, 'shutdown')));
  }

  /** The process stops working and answering, but does not notice it. */
  pause(id: ServerId): void {
    const server = this.#processes.get(id);
    if (server === undefined || this.#paused.has(server)) return;
    this.#paused.add(server);
    if (hasSignals) server.kill('SIGSTOP');
    else send(server, 'pause');
  }

  resume(id: ServerId): void {
    const server = this.#processes.get(id);
    if (server === undefined || !this.#paused.delete(server)) return;
    if (hasSignals) server.kill('SIGCONT');
    else server.stdin!.write('\n');
  }

  /** Changes the connection between two servers in one direction. */
  async setLink(from: ServerId, to: ServerId, link: Link): Promise<void> {
    this.#links.set(`${from} ${to}`, link);
    await this.#sendFaults(from);
  }

  /** Cuts the connections between these servers and the others. All other connections work. */
  async split(group: readonly ServerId[]): Promise<void> {
    const others = this.ids.filter((id) => !group.includes(id));
    // The diagram shows a partition only while all servers keep to it.
    if (group.length === 0) trace.publish({ partition: [] });
    for (const from of this.ids) {
      for (const to of this.ids) this.#links.set(`${from} ${to}`, group.includes(from) === group.includes(to) ? perfect : cut);
    }
    await Promise.all(this.ids.map((id) => this.#sendFaults(id)));
    if (group.length > 0) trace.publish({ partition: [group.map(nodeOf), others.map(nodeOf)] });
  }

  async heal(): Promise<void> {
    await this.split([]);
  }

  async setDisk(id: ServerId, disk: DiskState): Promise<void> {
    this.#disks.set(id, disk);
    await this.#sendFaults(id);
  }

  async setPatience(patience: number): Promise<void> {
    this.patience = patience;
    await Promise.all(this.ids.map((id) => this.#sendFaults(id)));
  }

  /** Waits for a leader of a later term. */
  async elected(afterTerm: number): Promise<Leader> {
    while (this.leader.term <= afterTerm) await once(this.#reports, 'report');
    return this.leader;
  }

  /** Waits until a server has executed everything that others have executed by now. */
  async caughtUp(id: ServerId): Promise<void> {
    const index = Math.max(...this.applied.values());
    while (this.applied.get(id)! < index) await once(this.#reports, 'report');
  }

  async close(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.kill(id)));
    await rm(this.#folder, { recursive: true });
  }

  async #end(id: ServerId, end: (server: ChildProcess) => void): Promise<void> {
    const server = this.#processes.get(id);
    if (server === undefined) return;
    const ended = once(server, 'exit');
    this.#ending.set(id, ended);
    end(server);
    // A paused process ends when it continues.
    this.resume(id);
    await ended;
  }

  #observed(id: ServerId, observation: Observation): void {
    if (observation.kind === 'leader' && observation.term > this.leader.term) this.leader = { id, term: observation.term };
    if (observation.kind === 'applied' || observation.kind === 'restored') this.applied.set(id, observation.index);
    this.#observe(id, observation);
  }

  #faultsOf(id: ServerId): Faults {
    const links = Object.fromEntries(this.ids.map((to) => [to, this.#links.get(`${id} ${to}`) ?? perfect]));
    return { links, disk: this.#disks.get(id) ?? 'good', patience: this.patience };
  }

  async #sendFaults(id: ServerId): Promise<void> {
    const server = this.#processes.get(id);
    if (!server?.connected) return;
    send(server, this.#faultsOf(id));
    await received(server, 'changed');
  }
}

function send(server: ChildProcess, order: Order): void {
  // The process may be about to end.
  server.send(order, () => {});
}

/** Also resolves if the process ends. */
async function received(server: ChildProcess, expected: Report): Promise<void> {
  for await (const [message] of on(server, 'message', { close: ['exit'] })) if (message === expected) return;
}
