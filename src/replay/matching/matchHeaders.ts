// Matches the requests and responses of HTTP/2. Their headers are messages of their own, separate from the bytes of the bodies.

import type { HttpMark } from '../../model/vocabulary.ts';
import { describePeer } from './describePeer.ts';
import { type MessageFacts, type MessageSink, undeliveredReason } from './messageList.ts';
import { messageOperationKinds } from './messageOperations.ts';
import type { Connection, StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

const sendCode = messageOperationKinds.indexOf('send');
const receiveCode = messageOperationKinds.indexOf('receive');

/** Matches headers by their order in the stream. A side sends a request or a response, or both for a server push. O(rows). */
export function matchHeaders(near: StreamSide, far: Connection['far'], messages: MessageSink): void {
  const one = near.threadEndpoints[0];
  if (far === null || far === 'ambiguous') {
    const reason = far === null ? 'peerNotTraced' : 'ambiguous';
    for (const { row, facts } of headersOf(one, 'Sent')) messages.sent(one, row, reason, facts);
    for (const { row, facts } of headersOf(one, 'Received')) messages.received(one, row, reason, facts);
  } else {
    matchDirection(one, far.threadEndpoints[0], messages);
    matchDirection(far.threadEndpoints[0], one, messages);
  }
}

function matchDirection(from: ThreadEndpoint, to: ThreadEndpoint, messages: MessageSink): void {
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
  const kind = direction === 'Sent' ? sendCode : receiveCode;
  const marks: readonly HttpMark[] = [`request${direction}`, `response${direction}`];
  const names = endpoint.of.endpoints[endpoint.index].http.filter(({ mark }) => marks.includes(mark));
  const rows = (direction === 'Sent' ? endpoint.out : endpoint.in).filter((row) => endpoint.of.operations.kind[row] === kind);
  const peer = describePeer(endpoint);
  return Array.from(rows, (row, index) => ({
    row,
    facts: { transport: 'http2', bytes: null, name: names[index]?.name ?? '', status: names[index]?.status, peer },
  }));
}
