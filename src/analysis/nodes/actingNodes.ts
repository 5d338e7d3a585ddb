// Finds the node within a thread that has sent or received a message of Node.js, or has printed a line.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import { portOf } from '../../model/texts/socketKeys.ts';
import type { EventIndex, MessageIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { unmatchedReasons } from '../../model/vocabulary.ts';
import { observationsOf } from '../observations.ts';
import { hasTests } from './aboutMessages.ts';
import type { InstanceNodes } from './addInstances.ts';
import { presumedPortsOf } from './presumedPorts.ts';

export interface ActingNodes {
  /** The instance that has acted, or else the node of the thread. */
  at(event: EventIndex): number;
  /** `host`: the node of the thread at that end, which is also the result if nothing more is known. */
  ofEnd(host: number, row: MessageIndex, end: 'from' | 'to'): number;
  /** Whether the node is only a thread of a test runner, whose tests have instances. */
  isOfRunner(node: number): boolean;
}

/** `nodeOf`: by thread. O((messages + observations) log observations). */
export function findActingNodes(trace: Trace, nodeOf: Int32Array, inner: InstanceNodes): ActingNodes {
  const ordered = observationsOf(trace, 'nodeActs').toSorted((a, b) => a.sinceNs - b.sinceNs);
  const acts = Map.groupBy(ordered, ({ task }) => trace.tasks.thread[task]);
  const at = (event: EventIndex): number => {
    const thread = threadOfEvent(trace, event);
    const own = acts.get(thread);
    const act = own?.[countBefore(own.length, (index) => own[index].sinceNs <= trace.events.timeNs.at(event)) - 1];
    return (act && inner[thread].get(act.node)) ?? nodeOf[thread];
  };
  const members = new Set(inner.flatMap((own) => [...own.values()]));
  const hasRunner = trace.threads.some(({ node }) => node?.instances) && hasTests(trace);
  const isOfRunner = (node: number): boolean => hasRunner && !members.has(node);
  if (inner.every(({ size }) => size === 0)) return { at, isOfRunner, ofEnd: (host) => host };
  const { count, send, receive, receiveSocket, peer } = trace.messages;
  const ports = presumedPortsOf(trace);
  const ofRecord = (event: EventIndex, port: number): number => inner[threadOfEvent(trace, event)].get(`:${port}`) ?? at(event);
  /** By host and port: the node that has received there, or the host if several have. */
  const listeners = new Map<string, number>();
  for (const [thread, own] of ports.ports)
    for (const port of own) listeners.set(`${nodeOf[thread]} ${port}`, inner[thread].get(`:${port}`) ?? nodeOf[thread]);
  for (let row = 0; row < count; row++) {
    if (receive[row] < 0 || receiveSocket[row] <= 0) continue;
    const [host, node] = [nodeOf[threadOfEvent(trace, receive[row])], ofRecord(receive[row], ports.to[row])];
    const key = `${host} ${receiveSocket[row]}`;
    listeners.set(key, (listeners.get(key) ?? node) === node ? node : host);
  }
  const clientOf = findClients(trace, (row) => ofRecord(send[row], ports.from[row]));
  const ofEnd: ActingNodes['ofEnd'] = (host, row, end) => {
    const event = end === 'from' ? send[row] : receive[row];
    if (event >= 0) return ofRecord(event, ports[end][row]);
    if (end === 'from') return host;
    const client = clientOf(row);
    if (client !== undefined) return client;
    // A simulation has one machine, so a port of the sender's own thread is the receiver.
    const known = host < 0 && isSimulated(trace.header) ? nodeOf[threadOfEvent(trace, send[row])] : host;
    return listeners.get(`${known} ${portOf(trace.strings[peer[row]])}`) ?? host;
  };
  return { at, isOfRunner, ofEnd };
}

/** The function returns the node that a server's unread message is for; −1 if several have called there, and undefined if none has. */
function findClients(trace: Trace, senderOf: (row: MessageIndex) => number): (row: MessageIndex) => number | undefined {
  const { count, send, receive, sendSocket, receiveSocket, peer, serverPort } = trace.messages;
  /** By server, the only node that has sent to it. By the socket of a client, the last one that has used it. */
  const senders = new Map<string, number>();
  /** By the address of a client: its socket. */
  const sockets = new Map<number, string>();
  for (let row = 0; row < count; row++) {
    if (send[row] < 0 || receive[row] < 0) continue;
    const receiver = `${threadOfEvent(trace, receive[row])} ${receiveSocket[row]}`;
    if (receiveSocket[row] < 0 && sendSocket[row] > 0) sockets.set(peer[row], receiver);
    if (receiveSocket[row] <= 0 || sendSocket[row] >= 0) continue;
    const node = senderOf(row);
    senders.set(receiver, (senders.get(receiver) ?? node) === node ? node : -1);
    senders.set(`${threadOfEvent(trace, send[row])} ${sendSocket[row]}`, node);
  }
  return (row) => {
    const server = `${threadOfEvent(trace, send[row])} ${serverPort[row]}`;
    return serverPort[row] > 0 && unmatchedReasons[trace.messages.reason[row]] !== 'peerNotTraced'
      ? senders.get(sockets.get(peer[row]) ?? server)
      : undefined;
  };
}
