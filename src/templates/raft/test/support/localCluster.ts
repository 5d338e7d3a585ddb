// Servers in one process, with real files, a fake clock, and a network that can be cut.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Members, ServerId } from '../../src/core/messages.ts';
import type { PeerMessage } from '../../src/requests.ts';
import { type Server, type ServerOptions, startServer } from '../../src/server.ts';
import { Random } from '../simulation/random.ts';
import { useFakeClock } from './fakeClock.ts';
import { FaultyDisk } from './faultyDisk.ts';

export class LocalCluster {
  readonly servers = new Map<ServerId, Server>();
  readonly disks = new Map<ServerId, FaultyDisk>();
  /** Servers that neither send nor receive. */
  readonly isolated = new Set<ServerId>();
  /** Why a server has refused to continue. */
  readonly refusals = new Map<ServerId, string>();
  readonly #random = new Random(1);
  readonly #closing: unknown[] = [];
  readonly #folder = mkdtempSync(join(tmpdir(), 'raft-'));

  readonly #options: Partial<ServerOptions>;

  constructor(options: Partial<ServerOptions>) {
    this.#options = options;
  }

  static async start(t: TestContext, ids: readonly ServerId[], options: Partial<ServerOptions> = {}): Promise<LocalCluster> {
    useFakeClock(t);
    const cluster = new LocalCluster(options);
    t.after(() => cluster.#close());
    const members = Object.fromEntries(ids.map((id) => [id, id]));
    await Promise.all(ids.map((id) => cluster.add(id, members)));
    return cluster;
  }

  async add(id: ServerId, members: Members, options: Partial<ServerOptions> = {}): Promise<Server> {
    const disk = new FaultyDisk();
    const server = await startServer({
      id,
      folder: join(this.#folder, id),
      members,
      isFirstStart: true,
      disk,
      dataLost: ({ message }) => {
        this.refusals.set(id, message);
        this.end(id);
      },
      diskFailed: () => this.end(id),
      send: (message) => this.#send(message),
      electionTimeoutMs: { min: 50, max: 100 },
      heartbeatMs: 10,
      random: () => this.#random.between(0, 1),
      ...this.#options,
      ...options,
    });
    this.servers.set(id, server);
    this.disks.set(id, disk);
    return server;
  }

  /** Ends a server, and loses what its disk has not saved. */
  cutPower(id: ServerId): void {
    this.disks.get(id)!.cutPower();
    this.end(id);
  }

  end(id: ServerId): void {
    this.#closing.push(this.servers.get(id)?.close());
    this.servers.delete(id);
  }

  /** Ends a server, and deletes its folder. */
  async loseData(id: ServerId): Promise<void> {
    this.end(id);
    await Promise.all(this.#closing);
    rmSync(join(this.#folder, id), { recursive: true });
  }

  /** Waits for a server that all others follow. */
  async findLeader(): Promise<Server> {
    for (;;) {
      const connected = [...this.servers.values()].filter(({ node }) => !this.isolated.has(node.options.id));
      const leader = connected.find(({ node }) => node.role.kind === 'leader');
      if (leader !== undefined && connected.every(({ node }) => node.leaderId === leader.node.options.id)) return leader;
      await sleep(10);
    }
  }

  #send(message: PeerMessage): void {
    if (this.isolated.has(message.from) || this.isolated.has(message.to)) return;
    const json = JSON.stringify(message);
    setImmediate(() => this.servers.get(message.to)?.receive(JSON.parse(json) as PeerMessage));
  }

  async #close(): Promise<void> {
    for (const id of [...this.servers.keys()]) this.end(id);
    // Windows can refuse to remove open files.
    await Promise.all(this.#closing);
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
