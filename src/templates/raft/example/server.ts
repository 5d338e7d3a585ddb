// The process of one server of the example. It runs the real server, but the cluster can break its disk and its network.

import { readSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { nodeOf, publishDropped, trace } from '../src/annotations.ts';
import type { ServerId } from '../src/core/messages.ts';
import { serveHttp } from '../src/network/http.ts';
import { connectPeers } from '../src/network/peers.ts';
import type { Observation } from '../src/observation.ts';
import type { PeerMessage } from '../src/requests.ts';
import { type Server, startServer } from '../src/server.ts';
import type { Disk } from '../src/storage/disk.ts';
import { FaultyDisk } from '../test/support/faultyDisk.ts';
import { describeObservation } from '../test/support/marks.ts';

export interface ServerSettings {
  readonly id: ServerId;
  readonly members: Readonly<Record<ServerId, string>>;
  readonly http: string;
  readonly folder: string;
  readonly faults: Faults;
}

/** The connection to another server, in this direction only. */
export interface Link {
  /** From 0 to 1, which is a cut. */
  readonly lossRate: number;
  readonly delayMs: number;
}

export interface Faults {
  readonly links: Readonly<Record<ServerId, Link>>;
  readonly disk: DiskState;
  /** Multiplies the timeouts of the server, and its pauses between heartbeats. */
  readonly patience: number;
}

export type DiskState = 'good' | 'slow' | 'full';

/** What the cluster sends to the process. */
export type Order = Faults | 'pause' | 'shutdown';

/** What the process reports to the cluster. */
export type Report = 'started' | 'changed' | readonly Observation[];

/** For checkTrace.ts. Thousands of marks would hide the others on the timeline. */
const marksAll = process.env['MARKS'] === 'all';
const reportEveryMs = 50;
const slowSyncMs = 50;
const { id, members, http, folder, ...settings } = JSON.parse(process.argv[2]!) as ServerSettings;
trace.publish({ node: nodeOf(id) });
let { faults } = settings;
const faultyDisk = new FaultyDisk();
const observations: Observation[] = [];
/** By term: the other servers that have voted for this one. */
const voters = new Map<number, readonly ServerId[]>();
let lastIndex = 0;

function report(message: Report): void {
  process.send!(message);
}

process.on('message', (order: Order) => {
  if (order === 'shutdown') return void handOverAndEnd();
  // This blocks the thread until the cluster writes a byte.
  if (order === 'pause') return void readSync(0, Buffer.alloc(1));
  faults = order;
  limitSpace();
  if (server !== undefined) Object.assign(server.node.options, timing());
  report('changed');
});
process.on('disconnect', () => process.exit());

function limitSpace(): void {
  faultyDisk.freeBytes = faults.disk === 'full' ? 0 : Number.POSITIVE_INFINITY;
}

function timing() {
  const { patience } = faults;
  return {
    electionTimeoutMs: { min: 500 * patience, max: 1000 * patience },
    heartbeatMs: 100 * patience,
    requestTimeoutMs: 5000 * patience,
  };
}

function send(message: PeerMessage, address: string | undefined): void {
  const { lossRate, delayMs } = faults.links[message.to]!;
  if (Math.random() < lossRate) return publishDropped([message]);
  if (delayMs === 0) peers.send(message, address);
  else setTimeout(peers.send, 2 * delayMs * Math.random(), message, address);
}

function receive(message: PeerMessage): void {
  const isVote = message.kind === 'requestVoteReply' && !message.isPreVote && message.voteGranted;
  if (isVote) voters.set(message.term, [...(voters.get(message.term) ?? []), message.from]);
  server?.receive(message);
}

/** Marks the events that explain the others, and reports everything in few messages, so that they don't hide those between the servers. */
function observe(_: ServerId, observation: Observation): void {
  if (marksAll) performance.mark(describeObservation(observation));
  if (observation.kind === 'leader') performance.mark(`elected by ${[id, ...(voters.get(observation.term) ?? [])].sort().join(', ')}`);
  if (observation.kind === 'appended' && observation.index <= lastIndex) performance.mark(`log replaced from entry ${observation.index}`);
  if (observation.kind === 'appended' || observation.kind === 'restored') lastIndex = observation.index;
  if (observations.push(observation) > 1) return;
  setTimeout(() => report(observations.splice(0)), observation.kind === 'leader' ? 0 : reportEveryMs);
}

const disk: Disk = {
  ...faultyDisk,
  open(path) {
    const file = faultyDisk.open(path);
    async function sync(): Promise<void> {
      if (faults.disk === 'slow') await sleep(slowSyncMs);
      await file.sync();
    }
    return { ...file, sync };
  },
};

limitSpace();
let server: Server | undefined;
const peers = await connectPeers(id, members[id]!, receive);
server = await startServer({ id, folder, members, isFirstStart: true, send, disk, observe, ...timing() });
// An order may have arrived meanwhile.
Object.assign(server.node.options, timing());
await serveHttp(server, http);
report('started');

process.once('SIGTERM', handOverAndEnd);

async function handOverAndEnd(): Promise<void> {
  await server?.stop();
  process.exit();
}
