// Presumes the nodes of a thread from its ports, where neither `--instances` nor annotations have recorded them.

import { transportCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { hostId, isPortId } from '../../model/schedule/innerNodes.ts';
import { portOf } from '../../model/texts/socketKeys.ts';
import type { MessageIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { faultsOf } from '../simulation.ts';
import { findServers } from './serverOfTask.ts';

export interface PresumedPorts {
  /** By thread that has peers: their ports, in ascending order. */
  readonly ports: ReadonlyMap<ThreadIndex, readonly number[]>;
  /** By message: the port for which each end acts; 0 if that is unknown. Only for the threads of `ports`. */
  readonly from: Int32Array;
  readonly to: Int32Array;
  /** The port of the server for which a task works; 0 if that is unknown. */
  portOfTask(task: TaskIndex): number;
}

type Ends = Pick<PresumedPorts, 'from' | 'to' | 'portOfTask'>;

/** A program with fewer servers that it calls itself is an ordinary one. */
const minPeers = 3;

/** Those of threads without recorded nodes in which three ports are called, and three talk to each other. O(messages + tasks). */
export const presumedPortsOf: (trace: Trace) => PresumedPorts = oncePerTrace((trace) => {
  const all = findPortsOfFaults(trace);
  const hit = [...all.keys()];
  const threads = new Set([...findCandidates(trace), ...hit]);
  if (threads.size === 0) return { ports: new Map(), from: new Int32Array(), to: new Int32Array(), portOfTask: () => 0 };
  const { from, to, portOfTask } = findEnds(trace, threads);
  const { count, send, receive } = trace.messages;
  const talkers = new Map<ThreadIndex, Set<number>>();
  for (let row = 0; row < count; row++) {
    if (from[row] > 0) entryOf(all, threadOfEvent(trace, send[row]), () => new Set()).add(from[row]);
    if (to[row] > 0) entryOf(all, threadOfEvent(trace, receive[row]), () => new Set()).add(to[row]);
    if (from[row] > 0 && to[row] > 0 && from[row] !== to[row] && isInner(trace, row))
      entryOf(talkers, threadOfEvent(trace, send[row]), () => new Set())
        .add(from[row])
        .add(to[row]);
  }
  const split = [...hit, ...[...talkers].flatMap(([thread, { size }]) => (size >= minPeers ? thread : []))];
  return { ports: new Map(split.map((thread) => [thread, [...all.get(thread)!].sort((a, b) => a - b)])), from, to, portOfTask };
});

/** A simulation treats these as nodes, although its faults may have kept them from talking. */
function findPortsOfFaults(trace: Trace): Map<ThreadIndex, Set<number>> {
  const ports = new Map<ThreadIndex, Set<number>>();
  for (const { task, nodes, peers } of faultsOf(trace)) {
    const thread = trace.tasks.thread[task];
    for (const id of `${nodes} ${peers}`.split(' '))
      if (isPortId(id) && hostId(id) === trace.threads[thread].node?.simulated)
        entryOf(ports, thread, () => new Set()).add(Number(portOf(id)));
  }
  return ports;
}

function isInner(trace: Trace, row: MessageIndex): boolean {
  const { send, receive } = trace.messages;
  return send[row] >= 0 && receive[row] >= 0 && threadOfEvent(trace, send[row]) === threadOfEvent(trace, receive[row]);
}

/** A UDP socket that only gets answers is a client, although it has a port. */
function findCandidates(trace: Trace): ReadonlySet<ThreadIndex> {
  const { count, send, sendSocket, receiveSocket, transport } = trace.messages;
  const hasNodes = trace.threads.map(
    ({ node }) => node?.instances || node?.name || node?.annotations.some((each) => each.node + each.id !== ''),
  );
  const [called, links] = [new Map<ThreadIndex, Set<number>>(), new Set<string>()];
  for (let row = 0; row < count; row++) {
    if (receiveSocket[row] <= 0 || !isInner(trace, row)) continue;
    const thread = threadOfEvent(trace, send[row]);
    if (hasNodes[thread]) continue;
    if (transport[row] === transportCode.udp) {
      if (links.has(`${thread} ${receiveSocket[row]} ${sendSocket[row]}`)) continue;
      links.add(`${thread} ${sendSocket[row]} ${receiveSocket[row]}`);
    }
    entryOf(called, thread, () => new Set()).add(receiveSocket[row]);
  }
  return new Set([...called].flatMap(([thread, { size }]) => (size >= minPeers ? thread : [])));
}

/** The socket of a client belongs to the first known peer that uses it. In HTTP, a pool lends it to another one with each request. */
function findEnds(trace: Trace, threads: ReadonlySet<ThreadIndex>): Ends {
  const { count, send, receive, sendSocket, receiveSocket, transport, status, route } = trace.messages;
  const servers = findServers(trace, threads);
  const [from, to] = [new Int32Array(count), new Int32Array(count)];
  const portOfServer = new Map<TaskIndex, number>();
  const uses: { readonly row: MessageIndex; readonly event: number; readonly socket: number; readonly ports: Int32Array }[] = [];
  for (const [events, sockets, ports] of [
    [send, sendSocket, from],
    [receive, receiveSocket, to],
  ] as const)
    for (let row = 0; row < count; row++) {
      const [event, socket] = [events[row], sockets[row]];
      if (socket === 0 || !threads.has(threadOfEvent(trace, event))) continue;
      if (socket < 0) uses.push({ row, event, socket, ports });
      else ports[row] = socket;
      const server = servers[trace.events.task[event]];
      if (socket > 0 && ports === to && server >= 0 && transport[row] !== transportCode.udp) portOfServer.set(server, socket);
    }
  const owners = new Map<string, number>();
  const keyOf = (event: number, socket: number): string => `${threadOfEvent(trace, event)} ${socket}`;
  const portOfTask = (task: TaskIndex): number => portOfServer.get(servers[task]) ?? 0;
  const portAt = (event: number): number => portOfTask(trace.events.task[event]);
  for (const { event, socket } of uses.sort((a, b) => a.event - b.event))
    if (!owners.get(keyOf(event, socket))) owners.set(keyOf(event, socket), portAt(event));
  for (const { row, event, socket, ports } of uses) {
    const key = keyOf(event, socket);
    const isRequest = ports === from && route[row] !== 0 && status[row] === 0;
    if (isRequest) owners.set(key, portAt(event));
    ports[row] = owners.get(key)!;
  }
  // A refused connection has no socket.
  for (let row = 0; row < count; row++)
    if (send[row] >= 0 && sendSocket[row] === 0 && transport[row] === transportCode.tcp && threads.has(threadOfEvent(trace, send[row])))
      from[row] = portAt(send[row]);
  return { from, to, portOfTask };
}
