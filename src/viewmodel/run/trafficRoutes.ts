// Sorts the messages of a trace by their sender, receiver and name. Uses columns, because each message can have its own peer.

import { peerName } from '../../analysis/peerNames.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { indexes, sortTimes } from '../../model/columns/orderByTime.ts';
import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
import { entryOf } from '../../model/entryOf.ts';
import { type Matching, transportTraits } from '../../model/kinds/transports.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { EventIndex, MessageIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { transports, unmatchedReasons } from '../../model/vocabulary.ts';
import { t } from '../../text/translate.ts';

/** The index of a thread. Higher numbers are ends that are not in the trace. */
export type Party = number;

const maxCountedNames = 100;
const withAddresses: readonly Matching[] = ['tcpSockets', 'unixSockets', 'datagrams'];

export class Routes {
  readonly from: IntegerColumn = new IntegerColumn();
  /** −1 for messages that did not arrive. */
  readonly to: IntegerColumn = new IntegerColumn();
  /** An index into the strings; 0 if the messages have no name, or one of the rarest. */
  readonly name: IntegerColumn = new IntegerColumn();
  /** The names of the parties after the threads. */
  readonly peers: readonly string[];
  /** Sorted within each route. A message counts at the time of its send, or else of its receive. */
  readonly #times: Float64Array;
  /** The index of each route's first time, and the end of the last route. */
  readonly #starts = new IntegerColumn(1);

  /** O(messages log messages). */
  constructor(trace: Trace) {
    const { count, name } = trace.messages;
    const { senders, receivers, peers } = partiesOf(trace);
    const counted = countedNames(trace);
    const senderOf = (message: MessageIndex): Party => senders[message];
    const receiverOf = (message: MessageIndex): Party => receivers[message];
    const nameOf = (message: MessageIndex): number => (counted.has(name[message]) ? name[message] : 0);
    this.peers = peers;
    this.#times = new Float64Array(count);
    visitGroups(indexes(0, count), senderOf, (ofSender, from) =>
      visitGroups(ofSender, receiverOf, (ofPair, to) => visitGroups(ofPair, nameOf, (own, key) => this.#add(trace, own, from, to, key))),
    );
    freeColumn(senders);
    freeColumn(receivers);
  }

  /** O(log messages). */
  countIn(route: number, { fromNs, toNs }: TimeRange): number {
    const [times, first] = [this.#times, this.#starts.at(route)];
    const length = this.#starts.at(route + 1) - first;
    return countBefore(length, (at) => times[first + at] <= toNs) - countBefore(length, (at) => times[first + at] < fromNs);
  }

  #add({ messages: { send, receive }, events }: Trace, own: Uint32Array, from: Party, to: Party, name: number): void {
    const first = this.#starts.at(this.from.length);
    for (let at = 0; at < own.length; at++)
      this.#times[first + at] = events.timeNs.at(send[own[at]] < 0 ? receive[own[at]] : send[own[at]]);
    if (own.length > 1) sortTimes(this.#times.subarray(first, first + own.length));
    this.#starts.push(first + own.length);
    this.from.push(from);
    this.to.push(to);
    this.name.push(name);
  }
}

/** In the order of their first rows. */
function visitGroups(rows: Uint32Array, keyOf: (row: number) => number, visit: (group: Uint32Array, key: number) => void): void {
  if (rows.length === 0) return;
  const first = keyOf(rows[0]);
  if (rows.every((row) => keyOf(row) === first)) {
    visit(rows, first);
    return;
  }
  const buckets = new Map<number, number>();
  const next = (): number => buckets.size;
  const bucketOf = rows.map((row) => entryOf(buckets, keyOf(row), next));
  const positionsOf = sortIntoBuckets(rows.length, buckets.size, (at) => bucketOf[at]);
  freeColumn(bucketOf);
  for (const [key, bucket] of buckets)
    visit(
      positionsOf(bucket).map((at) => rows[at]),
      key,
    );
}

/** By message. */
function partiesOf(trace: Trace): { readonly senders: Int32Array; readonly receivers: Int32Array; readonly peers: readonly string[] } {
  const { count, send, receive, reason } = trace.messages;
  const peerOf = createPeerNames(trace);
  const peers = new Map<string, Party>();
  const nextPeer = (): Party => trace.threads.length + peers.size;
  const partyOf = (event: EventIndex, message: MessageIndex): Party =>
    event < 0 ? entryOf(peers, peerOf(message), nextPeer) : threadOfEvent(trace, event);
  const [senders, receivers] = [new Int32Array(count), new Int32Array(count)];
  for (let message = 0; message < count; message++) {
    const why = unmatchedReasons[reason[message]];
    senders[message] = partyOf(send[message], message);
    receivers[message] = receive[message] < 0 && (why === 'inFlight' || why === 'closed') ? -1 : partyOf(receive[message], message);
  }
  return { senders, receivers, peers: [...peers.keys()] };
}

/** The most frequent ones of the run. Each adds routes, and requests can have a name each. */
function countedNames({ messages, strings }: Trace): ReadonlySet<number> {
  const counts = new Uint32Array(strings.length);
  const names: number[] = [];
  for (let message = 0; message < messages.count; message++) if (counts[messages.name[message]]++ === 0) names.push(messages.name[message]);
  return new Set(names.sort((a, b) => counts[b] - counts[a]).slice(0, maxCountedNames));
}

/** All clients of a port have one name, because their addresses change with each connection. */
function createPeerNames(trace: Trace): (message: MessageIndex) => string {
  const { messages } = trace;
  const unknown = t('unknown');
  const clients = new Map<number, string>();
  return (message) => {
    const port = messages.serverPort[message];
    if (port > 0) return clients.get(port) ?? clients.set(port, t('clients of :{0}', String(port))).get(port)!;
    const hasAddress = withAddresses.includes(transportTraits[transports[messages.transport[message]]].matching);
    return (hasAddress && peerName(trace, messages.peer[message])) || unknown;
  };
}
