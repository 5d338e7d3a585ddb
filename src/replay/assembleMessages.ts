// Creates the message table, and adds names and causes to the events of matched messages.

import type { MessageTable } from '../model/trace.ts';
import { codeOf, transports, unmatchedReasons } from '../model/vocabulary.ts';
import { keepIndexes } from './keepIndexes.ts';
import type { MatchedMessage } from './matching/messageOperations.ts';
import type { PairedMessages } from './pairMessages.ts';
import type { RunRows } from './rows/runRows.ts';

/** `send` and `receive` are events; −1 if unmatched. */
interface MessageRow {
  readonly description: Pick<MatchedMessage, 'transport' | 'bytes' | 'name' | 'reason' | 'peer'>;
  readonly send: number;
  readonly receive: number;
}

/** In order of time, except that the messages of the `previous` snapshot keep their indexes. O(messages log messages). */
export function assembleMessages(paired: PairedMessages, { events, texts }: RunRows, previous: MessageTable | undefined): MessageTable {
  const timeOf = ({ send, receive }: MessageRow): number => events.timeNs[send < 0 ? receive : send];
  const found = listMessages(paired).sort((a, b) => timeOf(a) - timeOf(b));
  const rows = previous === undefined ? found : keepMessageIndexes(found, previous);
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
  rows.forEach(({ description: message, send, receive }, row) => {
    table.transport[row] = codeOf(transports, message.transport);
    table.send[row] = send;
    table.receive[row] = receive;
    table.bytes[row] = message.bytes ?? -1;
    table.name[row] = texts.intern(message.name);
    table.reason[row] = codeOf(unmatchedReasons, message.reason);
    table.peer[row] = texts.intern(message.peer);
  });
  // In order of time: of several messages that one read has received, the last one is its cause.
  for (const { description, send, receive } of found) {
    const name = texts.intern(description.name);
    const transport = codeOf(transports, description.transport);
    if (send >= 0) events.link(send, -1, name, transport);
    if (receive >= 0) events.link(receive, send, name, transport);
  }
  return table;
}

function listMessages({ threads, matched, wakes }: PairedMessages): MessageRow[] {
  const eventOf = (thread: number, row: number): number => (row < 0 ? -1 : threads[thread].operations.event[row]);
  const rows = matched.map(
    (message): MessageRow => ({
      description: message,
      send: eventOf(message.sendThread, message.sendRow),
      receive: eventOf(message.receiveThread, message.receiveRow),
    }),
  );
  for (const { send, receive, reason } of wakes)
    rows.push({ description: { transport: 'atomics', bytes: null, name: 'Atomics.notify', peer: '', reason }, send, receive });
  return rows;
}

/** A broadcast has several receives, a read can have several sends, and either side may be recorded later. */
function keepMessageIndexes(rows: readonly MessageRow[], previous: MessageTable): readonly MessageRow[] {
  const byEvent = new Map<number, number>();
  for (let index = 0; index < previous.count; index++) byEvent.set(previous.send[index], index).set(previous.receive[index], index);
  byEvent.delete(-1);
  const ifSame = (index: number | undefined, { send, receive }: MessageRow): number | undefined =>
    index !== undefined && previous.send[index] === send && previous.receive[index] === receive ? index : undefined;
  return keepIndexes(
    rows,
    (row) => ifSame(byEvent.get(row.send), row) ?? ifSame(byEvent.get(row.receive), row),
    ({ send }) => byEvent.get(send),
    ({ receive }) => byEvent.get(receive),
  );
}
