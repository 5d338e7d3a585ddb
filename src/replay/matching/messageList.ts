// Creates matched and unmatched messages from the results of matching.

import { entryOf } from '../../model/entryOf.ts';
import { transportTraits } from '../../model/kinds/transports.ts';
import type { Transport, UnmatchedReason } from '../../model/vocabulary.ts';
import { type MatchedAccept, type MatchedMessage, type MessageEndpoint, operationCode, type ThreadMessages } from './messageOperations.ts';
import type { SendName } from './sendNames.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

export interface MessageFacts {
  readonly transport: Transport;
  readonly bytes: number | null;
  readonly name: string;
  /** Of a write. That of a send is found by its row. */
  readonly own?: SendName | undefined;
  readonly status?: number | undefined;
  readonly peer: string;
}

/** Receives the results of matching. `sendRow` and `receiveRow` are rows in the `operations` of the endpoints' threads. */
export interface MessageSink {
  pair(sender: ThreadEndpoint, sendRow: number, receiver: ThreadEndpoint, receiveRow: number, facts: MessageFacts): void;
  sent(sender: ThreadEndpoint, sendRow: number, reason: UnmatchedReason, facts: MessageFacts): void;
  received(receiver: ThreadEndpoint, receiveRow: number, reason: UnmatchedReason, facts: MessageFacts): void;
}

export interface ConnectionSink extends MessageSink {
  /** The two sides of a connection. */
  connected(one: ThreadEndpoint, other: ThreadEndpoint): void;
}

/** Calls `add` for each message, and `addAccept` for each connection whose `connect` and accept are known. */
export class MessageCreator implements ConnectionSink {
  readonly #add: (message: MatchedMessage) => void;
  readonly #addAccept: ((accept: MatchedAccept) => void) | undefined;
  readonly #serverPorts = new ServerPorts();

  constructor(add: (message: MatchedMessage) => void, addAccept?: (accept: MatchedAccept) => void) {
    this.#add = add;
    this.#addAccept = addAccept;
  }

  connected(one: ThreadEndpoint, other: ThreadEndpoint): void {
    const [{ opening: near, transport }, { opening: far }] = [one.of.endpoints[one.index], other.of.endpoints[other.index]];
    const [connect, accept] = near?.kind === 'connect' ? [near, far] : [far, near];
    if (connect?.kind !== 'connect' || accept?.kind !== 'accept') return;
    const isInOrder = one.thread === other.thread ? connect.event < accept.event : connect.timeNs <= accept.timeNs;
    if (isInOrder) this.#addAccept?.({ transport, connect: connect.event, accept: accept.event });
  }

  pair(
    sender: ThreadEndpoint,
    sendRow: number,
    receiver: ThreadEndpoint,
    receiveRow: number,
    { transport, bytes, name, own = ownOfSend(sender, sendRow, transport), status, peer }: MessageFacts,
  ): void {
    this.#add({
      transport,
      sendThread: sender.thread,
      sendRow,
      receiveThread: receiver.thread,
      receiveRow,
      bytes,
      name: joinNames(transport, name, own),
      own,
      status,
      reason: 'none',
      peer,
      serverPort: 0,
    });
  }

  sent(
    sender: ThreadEndpoint,
    sendRow: number,
    reason: UnmatchedReason,
    { transport, bytes, name, own = ownOfSend(sender, sendRow, transport), status, peer }: MessageFacts,
  ): void {
    const serverPort = this.#serverPorts.of(sender);
    this.#add({
      transport,
      sendThread: sender.thread,
      sendRow,
      receiveThread: -1,
      receiveRow: -1,
      bytes,
      name: joinNames(transport, name, own),
      own,
      status,
      reason,
      peer,
      serverPort,
    });
  }

  received(
    receiver: ThreadEndpoint,
    receiveRow: number,
    reason: UnmatchedReason,
    { transport, bytes, name, status, peer }: MessageFacts,
  ): void {
    const [receiveThread, serverPort] = [receiver.thread, this.#serverPorts.of(receiver)];
    this.#add({ transport, sendThread: -1, sendRow: -1, receiveThread, receiveRow, bytes, name, status, reason, peer, serverPort });
  }
}

/** Node.js has its own fields in the output of a worker. */
function ownOfSend({ of }: ThreadEndpoint, row: number, transport: Transport): SendName | undefined {
  return of.operations.kind[row] === operationCode.send && transport !== 'workerStdio' ? of.operations.names[row] : undefined;
}

/** The name in a broadcast follows that of its channel. */
function joinNames(transport: Transport, known: string, own: SendName | undefined): string {
  if (!own?.text || transport === 'http' || transport === 'http2') return known;
  return known && transport === 'broadcastChannel' ? `${known}: ${own.text}` : known || own.text;
}

/** Returns why a message that was sent at `timeNs` has no receive. */
export function undeliveredReason(receiver: ThreadEndpoint, timeNs: number): UnmatchedReason {
  const { of, index } = receiver;
  if (of.endpoints[index].closedNs !== null) return 'closed';
  if (!of.complete) return timeNs > (of.goneNs ?? Number.POSITIVE_INFINITY) ? 'closed' : 'lost';
  return of.endedNs < timeNs ? 'closed' : 'inFlight';
}

/** Recognizes the sockets that a server has accepted. For one matching, because the endpoints of a live thread change. */
export class ServerPorts {
  readonly #byThread = new Map<ThreadMessages, readonly number[]>();

  /** The own port of a TCP socket, if its thread accepts connections or serves requests on it; otherwise 0. */
  of({ of, index }: ThreadEndpoint): number {
    return entryOf(this.#byThread, of, () => serverPortsOf(of.endpoints))[index];
  }
}

/** For one matching. The function returns the socket of a row of a thread's operations. See `MessageTable.sendSocket`. */
export function createSockets(): (thread: ThreadMessages, row: number) => number {
  const byThread = new Map<ThreadMessages, readonly number[]>();
  return (thread, row) => {
    if (row < 0) return 0;
    if (!byThread.has(thread)) byThread.set(thread, socketsOf(thread.endpoints));
    return byThread.get(thread)![thread.operations.endpoint[row] - 1] ?? 0;
  };
}

function socketsOf(endpoints: readonly MessageEndpoint[]): readonly number[] {
  const served = serverPortsOf(endpoints);
  return endpoints.map((endpoint, index) =>
    endpoint.transport === 'udp' ? portInKey(endpoint.key) : served[index] || (ownPortOf(endpoint) > 0 ? -1 - index : 0),
  );
}

/** After a gap, only some sockets of a port have records that show their role. */
function serverPortsOf(endpoints: readonly MessageEndpoint[]): readonly number[] {
  const ports = endpoints.map(ownPortOf);
  const served = new Set(ports.filter((_, index) => isServing(endpoints[index])));
  return ports.map((port) => (served.has(port) ? port : 0));
}

function ownPortOf({ transport, key }: MessageEndpoint): number {
  return transportTraits[transport].matching === 'tcpSockets' ? portInKey(key) : 0;
}

function portInKey(key: string): number {
  return Number(/:(\d{1,5})>/.exec(key)?.[1] ?? 0);
}

/** The last mark, because a server push starts with a request from the server. */
function isServing({ opening, http }: MessageEndpoint): boolean {
  const mark = http.at(-1)?.mark;
  return opening?.kind === 'accept' || mark === 'requestReceived' || mark === 'responseSent';
}
