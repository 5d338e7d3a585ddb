// Creates the message table, and adds names and causes to the events of matched messages and connections.

import type { MessageTable } from '../model/trace.ts';
import { codeOf, transports, unmatchedReasons } from '../model/vocabulary.ts';
import { keepIndexes } from './keepIndexes.ts';
import type { MatchedMessage } from './matching/messageOperations.ts';
import type { PairedMessages } from './pairMessages.ts';
import type { TypedArray } from './rows/growColumn.ts';
import type { RunRows } from './rows/runRows.ts';
import type { TraceTexts } from './traceTexts.ts';

type Description = Pick<MatchedMessage, 'transport' | 'bytes' | 'name' | 'reason' | 'peer'>;

/** In order of time, except that the messages of the `previous` snapshot keep their indexes. O(messages log messages). */
export function assembleMessages(paired: PairedMessages, { events, texts }: RunRows, previous: MessageTable | undefined): MessageTable {
  const table = listMessages(paired, texts);
  const { send, receive, name, transport } = table;
  const timeNs = new Float64Array(table.count).map((_, row) => events.timeNs[send[row] < 0 ? receive[row] : send[row]]);
  const byTime = [...timeNs.keys()].sort((a, b) => timeNs[a] - timeNs[b]);
  // Of several messages that one read has received, the last one is its cause.
  for (const row of byTime) {
    if (send[row] >= 0) events.link(send[row], -1, name[row], transport[row]);
    if (receive[row] >= 0) events.link(receive[row], send[row], name[row], transport[row]);
  }
  for (const { connect, accept, transport: name } of paired.accepts) events.link(accept, connect, 0, codeOf(transports, name));
  const order = previous === undefined ? byTime : keepMessageIndexes(byTime, table, previous);
  for (const column of Object.values(table)) if (ArrayBuffer.isView(column)) reorder(column as TypedArray, order);
  return table;
}

function listMessages({ threads, matched, wakes }: PairedMessages, texts: TraceTexts): MessageTable {
  const count = matched.length + wakes.length;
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
  let row = 0;
  const add = (message: Description, send: number, receive: number): void => {
    table.transport[row] = codeOf(transports, message.transport);
    table.send[row] = send;
    table.receive[row] = receive;
    table.bytes[row] = message.bytes ?? -1;
    table.name[row] = texts.intern(message.name);
    table.reason[row] = codeOf(unmatchedReasons, message.reason);
    table.peer[row] = texts.intern(message.peer);
    row++;
  };
  const eventOf = (thread: number, operation: number): number => (operation < 0 ? -1 : threads[thread].operations.event[operation]);
  for (const message of matched)
    add(message, eventOf(message.sendThread, message.sendRow), eventOf(message.receiveThread, message.receiveRow));
  for (const { send, receive, reason } of wakes)
    add({ transport: 'atomics', bytes: null, name: 'Atomics.notify', peer: '', reason }, send, receive);
  return table;
}

function reorder(column: TypedArray, order: readonly number[]): void {
  const before = column.slice();
  for (let row = 0; row < order.length; row++) column[row] = before[order[row]];
}

/** A broadcast has several receives, a read can have several sends, and either side may be recorded later. */
function keepMessageIndexes(rows: readonly number[], { send, receive }: MessageTable, previous: MessageTable): readonly number[] {
  const byEvent = new Map<number, number>();
  for (let index = 0; index < previous.count; index++) byEvent.set(previous.send[index], index).set(previous.receive[index], index);
  byEvent.delete(-1);
  const ifSame = (index: number | undefined, row: number): number | undefined =>
    index !== undefined && previous.send[index] === send[row] && previous.receive[index] === receive[row] ? index : undefined;
  return keepIndexes(
    rows,
    (row) => ifSame(byEvent.get(send[row]), row) ?? ifSame(byEvent.get(receive[row]), row),
    (row) => byEvent.get(send[row]),
    (row) => byEvent.get(receive[row]),
  );
}
