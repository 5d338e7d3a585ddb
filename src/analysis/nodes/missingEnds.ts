// Finds the node at the end of a message that has no record there, and whether the message can have arrived.

import { transportCode } from '../../model/codes.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import type { MessageIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { machineOf } from '../../model/trace/runs.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { unmatchedReasons } from '../../model/vocabulary.ts';
import { threadHas } from '../coverage.ts';
import { peerName } from '../peerNames.ts';
import type { GraphDraft } from './graphDraft.ts';

/** Further peers that were not traced share one line. */
const maxPeers = 8;
const clients = 'untraced clients';
/** The hosts that mean this machine, for a client or for a server. */
const ownHost = /^(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\]|)(?=:\d+$)/;

/** The function returns that node; −1 if it is unknown. O(messages). */
export function createPeers(trace: Trace, draft: GraphDraft, nodeOf: Int32Array): (row: MessageIndex) => number {
  const { messages, strings, threads } = trace;
  const addressOf = (thread: ThreadIndex, address: string): string => `${machineOf(trace, thread)} ${address.replace(ownHost, '')}`;
  const senderKey = (row: MessageIndex): number => messages.peer[row] * threads.length + threadOfEvent(trace, messages.send[row]);
  const isUntraced = (row: MessageIndex): boolean => unmatchedReasons[messages.reason[row]] === 'peerNotTraced';
  /** By sender and address, and by address alone: the node that has received other messages there, or listens there; −1 if several do. */
  const [receivers, owners] = [new Map<number, number>(), new Map<string, number>()];
  const note = <Key>(map: Map<Key, number>, key: Key, node: number): unknown => map.set(key, (map.get(key) ?? node) === node ? node : -1);
  /** The addresses from which something that was not traced has sent. */
  const foreign = new Set<string>();
  for (const [thread, { node }] of threads.entries())
    for (const address of node?.addresses ?? []) note(owners, addressOf(thread, address), nodeOf[thread]);
  for (let row = 0; row < messages.count; row++) {
    if (messages.peer[row] === 0 || messages.receive[row] < 0 || messages.transport[row] === transportCode.broker) continue;
    const [receiver, peer] = [threadOfEvent(trace, messages.receive[row]), strings[messages.peer[row]]];
    if (messages.send[row] < 0) {
      if (isUntraced(row)) foreign.add(addressOf(receiver, peer));
    } else if (receivers.get(senderKey(row)) !== nodeOf[receiver]) {
      note(receivers, senderKey(row), nodeOf[receiver]);
      note(owners, addressOf(threadOfEvent(trace, messages.send[row]), peer), nodeOf[receiver]);
    }
  }
  const peers = new Set<string>();
  return (row) => {
    const peer = strings[messages.peer[row]];
    if (isUntraced(row) && messages.serverPort[row] > 0) return draft.nodeNamed(clients);
    if (messages.send[row] >= 0 && peer !== '') {
      const address = addressOf(threadOfEvent(trace, messages.send[row]), peer);
      const known = receivers.get(senderKey(row)) ?? owners.get(address);
      if (known !== undefined && !(isUntraced(row) && foreign.has(address))) return known;
    }
    // A simulation has no untraced peers. The receiver of a datagram is only unknown until one has reached it.
    if (!isUntraced(row) || peer === '' || (isSimulated(trace.header) && messages.transport[row] === transportCode.udp)) return -1;
    if (peers.size < maxPeers) peers.add(peer);
    return draft.nodeNamed(peers.has(peer) ? peerName(trace, messages.peer[row]) : '…');
  };
}

/** Whether a message without a receive has certainly not reached the node that these threads are. */
export function isLost(trace: Trace, row: MessageIndex, receivers: readonly ThreadIndex[]): boolean {
  const { messages, threads, events, header } = trace;
  const reason = unmatchedReasons[messages.reason[row]];
  if (reason === 'closed') return true;
  if (reason === 'ambiguous' || receivers.length === 0 || header.excerpt !== null) return false;
  const sentNs = events.timeNs.at(messages.send[row]);
  // A connection does not outlast its thread, and a datagram does not wait for a restart.
  const open = receivers.filter((thread) => threads[thread].startNs <= sentNs && !(threads[thread].endNs < sentNs));
  if (open.length === 0) return receivers.some((thread) => threads[thread].endNs < sentNs);
  // A thread that has recorded all of its life and its own end has not read it.
  const hasIgnored = (thread: ThreadIndex): boolean =>
    threads[thread].exitCode !== null && threadHas(trace, thread, 'whole life') && threadHas(trace, thread, 'all records');
  return reason === 'peerNotTraced' && messages.transport[row] !== transportCode.udp && open.every(hasIgnored);
}
