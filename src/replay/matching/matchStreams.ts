// Matches messages on byte streams. A message is one write, and its receive is the read that contains the last byte.

import type { UnmatchedReason } from '../../model/vocabulary.ts';
import { describePeer } from './describePeer.ts';
import { Conversation, isHttp2, type MessageNames } from './httpConversation.ts';
import { matchHeaders } from './matchHeaders.ts';
import { type ConnectionSink, type MessageSink, undeliveredReason } from './messageList.ts';
import { messageOperationKinds } from './messageOperations.ts';
import type { Connection, StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

/** Adds the messages of sockets, pipes and IPC channels. O(operations). */
export function matchStreams(connections: readonly Connection[], messages: ConnectionSink): void {
  for (const { near, far } of connections) {
    if (isHttp2(near)) matchHeaders(near, far, messages);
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

/** A write or read. `start` and `end` are offsets in the stream. */
interface Piece {
  readonly endpoint: ThreadEndpoint;
  readonly row: number;
  readonly start: number;
  readonly end: number;
}

function matchDirection(from: StreamSide, to: StreamSide, conversation: Conversation, messages: MessageSink): void {
  const writes = piecesOf(from, 'out');
  const reads = piecesOf(to, 'in');
  const names = conversation.from(from);
  const peer = describePeer(from.threadEndpoints[0]);
  let next = 0;
  for (const { endpoint, row, start, end } of writes) {
    while (next < reads.length && reads[next].end < end) next++;
    const read = reads[next];
    const facts = { ...names.within(endpoint, start, end), bytes: end - start, peer };
    if (read === undefined || read.start >= end)
      messages.sent(endpoint, row, read === undefined ? unreadReason(to, endpoint, row) : 'lost', facts);
    else messages.pair(endpoint, row, read.endpoint, read.row, facts);
  }
  addExcessReads(reads, writes.at(-1)?.end ?? 0, names, messages);
}

function unreadReason(to: StreamSide, { of }: ThreadEndpoint, row: number): UnmatchedReason {
  const receiver = to.threadEndpoints.at(-1)!;
  return receiver.of.hasWatched === true ? 'lost' : undeliveredReason(receiver, of.operations.timeNs[row]);
}

/** Adds reads of bytes for which the other side has no write. */
function addExcessReads(reads: readonly Piece[], written: number, names: MessageNames, messages: MessageSink): void {
  for (let index = reads.length - 1; index >= 0 && reads[index].end > written; index--) {
    const { endpoint, row, start, end } = reads[index];
    messages.received(endpoint, row, 'lost', { ...names.rest(endpoint), bytes: end - start, peer: describePeer(endpoint) });
  }
}

/** Adds the messages of a side whose peer is unknown. Each read counts as a message, because the peer's writes are unknown. */
function addUnmatchedSide(side: StreamSide, reason: UnmatchedReason, messages: MessageSink): void {
  const conversation = new Conversation(side, null);
  const [sent, received] = [conversation.from(side), conversation.from(null)];
  for (const { endpoint, row, start, end } of piecesOf(side, 'out')) {
    messages.sent(endpoint, row, reason, { ...sent.within(endpoint, start, end), bytes: end - start, peer: describePeer(endpoint) });
  }
  for (const { endpoint, row, start, end } of piecesOf(side, 'in')) {
    messages.received(endpoint, row, reason, {
      ...received.within(endpoint, start, end),
      bytes: end - start,
      peer: describePeer(endpoint),
    });
  }
}

function piecesOf(side: StreamSide, direction: 'out' | 'in'): readonly Piece[] {
  const pieces: Piece[] = [];
  for (const endpoint of side.threadEndpoints) {
    const { start, bytes, kind } = endpoint.of.operations;
    const rows = endpoint[direction];
    for (let index = 0; index < rows.length; index++) {
      const row = rows[index];
      if (kind[row] !== writeCode && kind[row] !== readCode) continue;
      pieces.push({ endpoint, row, start: start[row], end: start[row] + bytes[row] });
    }
  }
  return side.threadEndpoints.length === 1 ? pieces : pieces.sort((a, b) => a.start - b.start);
}

const writeCode = messageOperationKinds.indexOf('write');
const readCode = messageOperationKinds.indexOf('read');
