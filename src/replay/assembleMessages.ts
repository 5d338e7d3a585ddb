// Creates the message table, and adds names and causes to the events of matched messages.

import type { EventTable, MessageTable } from '../model/trace.ts';
import { codeOf, transports, unmatchedReasons } from '../model/vocabulary.ts';
import type { Unpacked } from './compactTables.ts';
import type { MatchedMessage } from './matching/messageOperations.ts';
import type { PairedMessages } from './pairMessages.ts';
import type { TraceTexts } from './traceTexts.ts';

type MessageDescription = Pick<MatchedMessage, 'transport' | 'bytes' | 'name' | 'reason' | 'peer'>;

/** A message with its position in time. `send` and `receive` are event indexes within their threads; −1 if unmatched. */
export interface OrderedMessage {
  readonly description: MessageDescription;
  readonly sendThread: number;
  readonly send: number;
  readonly receiveThread: number;
  readonly receive: number;
  /** Time of the send, or of the receive if the send is unknown. */
  readonly timeNs: number;
}

/** Returns all messages and wake-ups, ordered by {@link OrderedMessage.timeNs}. O(messages log messages). */
export function orderMessages(
  { threads, matched, wakes }: PairedMessages,
  timeOf: (thread: number, event: number) => number,
): readonly OrderedMessage[] {
  const toOrdered = (
    description: MessageDescription,
    sendThread: number,
    send: number,
    receiveThread: number,
    receive: number,
  ): OrderedMessage => {
    const timeNs = send < 0 ? timeOf(receiveThread, receive) : timeOf(sendThread, send);
    return { description, sendThread, send, receiveThread, receive, timeNs };
  };
  const eventOf = (thread: number, end: number): number => (end < 0 ? -1 : threads[thread].operations.event[end]);
  const rows = matched.map((message) => {
    const { sendThread, sendRow, receiveThread, receiveRow } = message;
    return toOrdered(message, sendThread, eventOf(sendThread, sendRow), receiveThread, eventOf(receiveThread, receiveRow));
  });
  for (const { sendThread, send, receiveThread, receive, reason } of wakes)
    rows.push(
      toOrdered({ transport: 'atomics', bytes: null, name: 'Atomics.notify', peer: '', reason }, sendThread, send, receiveThread, receive),
    );
  return rows.sort((a, b) => a.timeNs - b.timeNs);
}

/** `firstEvent`: by thread, the index of its first event. O(messages). */
export function assembleMessages(
  rows: readonly OrderedMessage[],
  firstEvent: readonly number[],
  events: Unpacked<EventTable>,
  texts: TraceTexts,
): MessageTable {
  const eventOf = (thread: number, event: number): number => (event < 0 ? -1 : firstEvent[thread] + event);
  const count = rows.length;
  const table = {
    count,
    transport: new Uint8Array(count),
    send: new Int32Array(count),
    receive: new Int32Array(count),
    bytes: new Float64Array(count),
    name: new Uint32Array(count),
    reason: new Uint8Array(count),
    peer: new Uint32Array(count),
  };
  rows.forEach((ordered, row) => {
    const { description: message } = ordered;
    const send = eventOf(ordered.sendThread, ordered.send);
    const receive = eventOf(ordered.receiveThread, ordered.receive);
    table.transport[row] = codeOf(transports, message.transport);
    table.send[row] = send;
    table.receive[row] = receive;
    table.bytes[row] = message.bytes ?? -1;
    table.name[row] = texts.intern(message.name);
    table.reason[row] = codeOf(unmatchedReasons, message.reason);
    table.peer[row] = texts.intern(message.peer);
    if (send >= 0 && receive >= 0) events.cause[receive] = send;
    if (send >= 0) nameEvent(events, send, table.name[row], table.transport[row]);
    if (receive >= 0) nameEvent(events, receive, table.name[row], table.transport[row]);
  });
  return table;
}

function nameEvent(events: Unpacked<EventTable>, event: number, name: number, transport: number): void {
  if (name !== 0) events.name[event] = name;
  events.detail[event] = transport;
}
