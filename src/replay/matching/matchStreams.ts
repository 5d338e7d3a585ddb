// Matches messages on byte streams. A message is one write, or a named part of one, and its receive is the read that contains the last byte.

import { assertUnreachable } from '../../model/assertUnreachable.ts';
import { transportTraits } from '../../model/kinds/transports.ts';
import { parseSocketKey } from '../../model/texts/socketKeys.ts';
import type { HttpMark, UnmatchedReason } from '../../model/vocabulary.ts';
import { Conversation, isHttp2, type MessageName, type MessageNames } from './httpConversation.ts';
import { type ConnectionSink, type MessageFacts, type MessageSink, undeliveredReason } from './messageList.ts';
import { operationCode } from './messageOperations.ts';
import { Pieces } from './streamPieces.ts';
import type { Connection, StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

/** Adds the messages of sockets, pipes and IPC channels. O(operations). */
export function matchStreams(connections: readonly Connection[], messages: ConnectionSink): void {
  for (const { near, far } of connections) {
    if (isHttp2(near)) matchHeaders(near, far, messages);
    if (far === null && wasRefused(near)) {
      addRefused(near, messages);
      continue;
    }
    if (far === null || far === 'ambiguous') {
      addUnmatchedSide(near, far === null ? 'peerNotTraced' : 'ambiguous', messages);
      continue;
    }
    messages.connected(near.threadEndpoints[0], far.threadEndpoints[0]);
    const conversation = new Conversation(near, far);
    matchDirection(near, far, conversation, messages);
    matchDirection(far, near, conversation, messages);
  }
}

/** A socket that has never connected has no address of its own. */
function wasRefused({ threadEndpoints: [{ of, index }] }: StreamSide): boolean {
  return of.endpoints[index].key.startsWith('>');
}

/** The message that would have been the first of the connection. */
function addRefused({ threadEndpoints: [endpoint] }: StreamSide, messages: MessageSink): void {
  const { transport, http } = endpoint.of.endpoints[endpoint.index];
  const facts = {
    transport: http.length > 0 ? 'http' : transport,
    name: http[0]?.name ?? '',
    bytes: null,
    peer: describePeer(endpoint),
  } as const;
  for (const row of endpoint.out) messages.sent(endpoint, row, 'closed', facts);
}

function matchDirection(from: StreamSide, to: StreamSide, conversation: Conversation, messages: MessageSink): void {
  const [write, read] = [new Pieces(from, 'out'), new Pieces(to, 'in')];
  const names = conversation.from(from);
  const peer = describePeer(from.threadEndpoints[0]);
  let hasRead = read.next();
  let written = 0;
  while (write.next()) {
    const { endpoint, row, end } = write;
    while (hasRead && read.end < end) hasRead = read.next();
    const facts = factsOf(write, nameOfPiece(write, names), peer);
    if (!hasRead || read.start >= end) messages.sent(endpoint, row, hasRead ? 'lost' : unreadReason(to, endpoint, row), facts);
    else messages.pair(endpoint, row, read.endpoint, read.row, facts);
    written = end;
  }
  addExcessReads(read, written, names, messages);
}

function factsOf({ start, end, name: own }: Pieces, { transport, name, status }: MessageName, peer: string): MessageFacts {
  return { transport, name, own, status, bytes: end - start, peer };
}

function unreadReason(to: StreamSide, { of }: ThreadEndpoint, row: number): UnmatchedReason {
  const receiver = to.threadEndpoints.at(-1)!;
  return receiver.of.hasWatched === true ? 'lost' : undeliveredReason(receiver, of.operations.timeNs[row]);
}

/** Adds reads of bytes for which the other side has no write. */
function addExcessReads(read: Pieces, written: number, names: MessageNames, messages: MessageSink): void {
  for (let index = read.length - 1; read.moveTo(index) && read.end > written; index--)
    messages.received(read.endpoint, read.row, 'lost', factsOf(read, names.rest(read.endpoint), describePeer(read.endpoint)));
}

/** Adds the messages of a side whose peer is unknown. Each read counts as a message, because the peer's writes are unknown. */
function addUnmatchedSide(side: StreamSide, reason: UnmatchedReason, messages: MessageSink): void {
  const conversation = new Conversation(side, null);
  const [sent, received] = [conversation.from(side), conversation.from(null)];
  const [write, read] = [new Pieces(side, 'out'), new Pieces(side, 'in')];
  const peers = new Map(side.threadEndpoints.map((endpoint) => [endpoint, describePeer(endpoint)]));
  while (write.next())
    messages.sent(write.endpoint, write.row, reason, factsOf(write, nameOfPiece(write, sent), peers.get(write.endpoint)!));
  while (read.next()) {
    const { endpoint, row, start, end } = read;
    messages.received(endpoint, row, reason, factsOf(read, received.within(endpoint, start, end), peers.get(endpoint)!));
  }
}

function nameOfPiece({ endpoint, start, end, name }: Pieces, names: MessageNames): MessageName {
  const known = names.within(endpoint, start, end);
  return !name?.text || known.name !== '' || known.transport === 'http' ? known : { ...known, name: name.text };
}

/**
 * The peer of a stream's endpoint: an address, a path, or a text such as `process 12`. For the format of the keys, see
 * docs/format.md.
 */
export function describePeer({ of, index }: ThreadEndpoint): string {
  const { transport, key } = of.endpoints[index];
  const { matching } = transportTraits[transport];
  switch (matching) {
    case 'tcpSockets':
      return parseSocketKey(key).peer || key;
    case 'unixSockets':
      return key.slice(key.indexOf(' ', key.indexOf(' ') + 1) + 1);
    case 'pipes':
      return pipePeer(key);
    case 'ipcChannels':
      return key.endsWith('p') ? `process ${key.slice(0, -1)}` : 'parent process';
    case 'ports':
    case 'broadcasts':
    case 'datagrams':
    case 'sharedMemory':
    case 'handoffs':
    case 'imported':
      return ''; // not streams
    default:
      return assertUnreachable(matching);
  }
}

const descriptors = ['stdin', 'stdout', 'stderr'];

/** Returns for example `stdout of process 12` in the parent, and `stdout` in the child. */
function pipePeer(key: string): string {
  const [pid = '', rest = ''] = key.split('.');
  const fd = Number.parseInt(rest, 10);
  const name = descriptors[fd] ?? `descriptor ${fd}`;
  return rest[String(fd).length] === 'p' ? `${name} of process ${pid}` : name;
}

/**
 * Matches the requests and responses of HTTP/2. Their headers are messages of their own, separate from the bytes of the bodies. Matches
 * headers by their order in the stream. A side sends a request or a response, or both for a server push. O(rows).
 */
function matchHeaders(near: StreamSide, far: Connection['far'], messages: MessageSink): void {
  const one = near.threadEndpoints[0];
  if (far === null || far === 'ambiguous') {
    const reason = far === null ? 'peerNotTraced' : 'ambiguous';
    for (const { row, facts } of headersOf(one, 'Sent')) messages.sent(one, row, reason, facts);
    for (const { row, facts } of headersOf(one, 'Received')) messages.received(one, row, reason, facts);
  } else {
    matchHeadersFrom(one, far.threadEndpoints[0], messages);
    matchHeadersFrom(far.threadEndpoints[0], one, messages);
  }
}

function matchHeadersFrom(from: ThreadEndpoint, to: ThreadEndpoint, messages: MessageSink): void {
  const sent = headersOf(from, 'Sent');
  const received = headersOf(to, 'Received');
  for (const [index, { row, facts }] of sent.entries()) {
    const end = received[index];
    if (end !== undefined) messages.pair(from, row, to, end.row, facts);
    else messages.sent(from, row, undeliveredReason(to, from.of.operations.timeNs[row]), facts);
  }
  for (const { row, facts } of received.slice(sent.length)) messages.received(to, row, 'lost', facts);
}

interface Header {
  readonly row: number;
  readonly facts: MessageFacts;
}

/** Returns the headers that an endpoint sent or received, in order. */
function headersOf(endpoint: ThreadEndpoint, direction: 'Sent' | 'Received'): readonly Header[] {
  const kind = direction === 'Sent' ? operationCode.send : operationCode.receive;
  const marks: readonly HttpMark[] = [`request${direction}`, `response${direction}`];
  const names = endpoint.of.endpoints[endpoint.index].http.filter(({ mark }) => marks.includes(mark));
  const rows = (direction === 'Sent' ? endpoint.out : endpoint.in).filter((row) => endpoint.of.operations.kind[row] === kind);
  const peer = describePeer(endpoint);
  return Array.from(rows, (row, index) => ({
    row,
    facts: { transport: 'http2', bytes: null, name: names[index]?.name ?? '', status: names[index]?.status, peer },
  }));
}
