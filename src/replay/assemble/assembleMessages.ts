// Creates the message table, and adds names and causes to the events of matched messages and connections.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { sortRows } from '../../model/columns/orderByTime.ts';
import { messageBases } from '../../model/kinds/linkKinds.ts';
import { nameOrigins } from '../../model/kinds/nameOrigins.ts';
import type { MessageTable, Trace } from '../../model/trace/trace.ts';
import { groupWebLocks } from '../../model/trace/webLocks.ts';
import { codeOf, transports, unmatchedReasons } from '../../model/vocabulary.ts';
import { createSockets } from '../matching/messageList.ts';
import type { MatchedMessage } from '../matching/messageOperations.ts';
import type { SendName } from '../matching/sendNames.ts';
import type { TypedArray } from '../rows/growableColumns.ts';
import { empty, GrowableColumns } from '../rows/growableColumns.ts';
import type { RunRows } from '../rows/runRows.ts';
import { orderWebLocks } from '../synchronization/orderWebLocks.ts';
import type { RunMetadata } from './assembleMetadata.ts';
import { addAnswers, decideNames, isCode } from './finalNames.ts';
import { keepRowIndexes } from './keepIndexes.ts';
import { type PairedMessages, pairMessages } from './pairMessages.ts';
import { nameResponses } from './responseNames.ts';
import type { TraceTexts } from './traceTexts.ts';

/** The messages of a run while they are matched. */
class MessageRows extends GrowableColumns {
  transport: Uint8Array = empty.uint8;
  send: Int32Array = empty.int32;
  receive: Int32Array = empty.int32;
  bytes: Float64Array = empty.float64;
  name: Uint32Array = empty.uint32;
  origin: Uint8Array = empty.uint8;
  nameSource: Uint32Array = empty.uint32;
  route: Uint32Array = empty.uint32;
  values: Uint32Array = empty.uint32;
  status: Uint16Array = empty.uint16;
  reason: Uint8Array = empty.uint8;
  peer: Uint32Array = empty.uint32;
  serverPort: Uint32Array = empty.uint32;
  sendSocket: Int32Array = empty.int32;
  receiveSocket: Int32Array = empty.int32;
  basis: Uint8Array = empty.uint8;
  /** Of a named HTTP message with a traced client: the thread and the id of its endpoint there. Otherwise 0. */
  clientThread: Uint32Array = empty.uint32;
  clientEndpoint: Uint32Array = empty.uint32;
  readonly #undecided = new Map<number, SendName>();

  add(message: Description, send: number, receive: number, texts: TraceTexts): void {
    const row = this.nextRow();
    this.send[row] = send;
    this.receive[row] = receive;
    this.transport[row] = codeOf(transports, message.transport);
    this.bytes[row] = message.bytes ?? -1;
    this.name[row] = texts.intern(message.name);
    const { own, name, transport } = message;
    const isHttp = transport === 'http' || transport === 'http2';
    const origin = own?.text && !isHttp ? own.origin : 'protocol';
    this.origin[row] = name === '' ? 0 : codeOf(nameOrigins, origin === 'sender' ? 'content' : origin);
    this.nameSource[row] = 0;
    this.clientThread[row] = 0;
    this.clientEndpoint[row] = 0;
    this.route[row] = isHttp ? this.name[row] : 0;
    this.values[row] = own?.values ? texts.intern(own.values) : 0;
    // A number from the content can get the name that another message with that number has from its sender.
    const mayChange = isHttp ? name !== '' && own?.origin !== 'sender' : name === own?.text && (own.origin === 'sender' || isCode(name));
    if (own !== undefined && mayChange) this.#undecided.set(row, own);
    this.status[row] = message.status ?? 0;
    this.reason[row] = codeOf(unmatchedReasons, message.reason);
    this.peer[row] = texts.intern(message.peer);
    this.serverPort[row] = message.serverPort;
    this.setSockets(0, 0);
    const basis = message.transport === 'imported' ? 'imported' : message.basis;
    this.basis[row] = basis === undefined ? 0 : codeOf(messageBases, basis);
  }

  /** Of the last message that was added. */
  setSockets(send: number, receive: number): void {
    this.sendSocket[this.length - 1] = send;
    this.receiveSocket[this.length - 1] = receive;
  }

  /** To be called right after {@link add}. */
  setClient(thread: number, endpoint: number): void {
    this.clientThread[this.length - 1] = thread;
    this.clientEndpoint[this.length - 1] = endpoint;
  }

  /** To be called after the last message. */
  finishNames(texts: TraceTexts): void {
    decideNames(this, this.#undecided, texts);
    nameResponses(
      this,
      [...this.#undecided.keys()].filter((row) => this.name[row] !== this.route[row]),
      texts,
    );
    addAnswers(this, this.#undecided, texts);
  }
}

type Description = Pick<MatchedMessage, 'transport' | 'bytes' | 'name' | 'own' | 'status' | 'reason' | 'peer' | 'serverPort' | 'basis'>;

/**
 * In order of time, except that the messages of the `previous` snapshot keep their indexes. O(messages log messages).
 * @param isLast - whether to free the sends and receives of the threads
 */
export function assembleMessages(
  metadata: RunMetadata,
  { events, texts }: RunRows,
  tables: Pick<Trace, 'observations' | 'tasks'>,
  previous: MessageTable | undefined,
  isLast: boolean,
): Pick<Trace, 'messages' | 'lockOrder' | 'waitedBuffers'> & { readonly gaps: readonly string[] } {
  const rows = new MessageRows();
  const { accepts, gaps, waitedBuffers } = addMessages(rows, metadata, texts);
  const locks = groupWebLocks(tables, (thread) => metadata.parts[thread].process);
  const lockOrder = orderWebLocks(locks, metadata.threads, events, (release, acquire) =>
    rows.add({ transport: 'webLock', bytes: null, name: 'Web Lock', peer: '', serverPort: 0, reason: 'none' }, release, acquire, texts),
  );
  if (isLast) for (const { replay } of metadata.known) for (const part of [replay.messages, replay.sharing]) part.release();
  const { send, receive, name, transport } = rows;
  const byTime = orderOfTime(rows, events.timeNs);
  // Of several messages that one read has received, the last one is its cause.
  for (const row of byTime) {
    if (send[row] >= 0) events.link(send[row], -1, name[row], transport[row]);
    if (receive[row] >= 0) events.link(receive[row], send[row], name[row], transport[row]);
  }
  // The names of events do not depend on other messages, so that a live trace never changes them.
  rows.finishNames(texts);
  for (const { connect, accept, transport: name } of accepts) events.link(accept, connect, 0, codeOf(transports, name));
  const order = previous === undefined ? byTime : keepMessageIndexes(byTime, rows, previous);
  const messages = {
    count: rows.length,
    transport: inOrder(transport, order),
    send: inOrder(send, order),
    receive: inOrder(receive, order),
    bytes: inOrder(rows.bytes, order),
    name: inOrder(name, order),
    origin: inOrder(rows.origin, order),
    nameSource: inOrder(rows.nameSource, order),
    route: inOrder(rows.route, order),
    values: inOrder(rows.values, order),
    status: inOrder(rows.status, order),
    reason: inOrder(rows.reason, order),
    peer: inOrder(rows.peer, order),
    serverPort: inOrder(rows.serverPort, order),
    sendSocket: inOrder(rows.sendSocket, order),
    receiveSocket: inOrder(rows.receiveSocket, order),
    basis: inOrder(rows.basis, order),
  };
  return { messages, gaps, ...(lockOrder.size > 0 && { lockOrder }), ...(waitedBuffers && { waitedBuffers }) };
}

function addMessages(rows: MessageRows, metadata: RunMetadata, texts: TraceTexts): PairedMessages {
  const socketOf = createSockets();
  return pairMessages(
    metadata,
    (message, threads) => {
      const { sendThread, sendRow, receiveThread, receiveRow } = message;
      const send = sendRow < 0 ? -1 : threads[sendThread].operations.event[sendRow];
      rows.add(message, send, receiveRow < 0 ? -1 : threads[receiveThread].operations.event[receiveRow], texts);
      rows.setSockets(socketOf(threads[sendThread], sendRow), socketOf(threads[receiveThread], receiveRow));
      if (message.transport !== 'http' || message.name === '') return;
      const [thread, row] = [message.status ? receiveThread : sendThread, message.status ? receiveRow : sendRow];
      if (row >= 0) rows.setClient(thread, threads[thread].operations.endpoint[row]);
    },
    (send, receive, reason) =>
      rows.add({ transport: 'atomics', bytes: null, name: 'Atomics.notify', peer: '', serverPort: 0, reason }, send, receive, texts),
  );
}

function orderOfTime({ length, send, receive }: MessageRows, timeNs: Float64Array): Uint32Array {
  const times = new Float64Array(length).map((_, row) => timeNs[send[row] < 0 ? receive[row] : send[row]]);
  const order = sortRows(times);
  freeColumn(times);
  return order;
}

/** Returns a copy, and frees `column`. */
function inOrder<Column extends TypedArray>(column: Column, order: Uint32Array): Column {
  const result = column.slice(0, order.length) as Column;
  const from = bitsOf(column);
  const to = bitsOf(result);
  for (let row = 0; row < order.length; row++) to[row] = from[order[row]];
  freeColumn(column);
  return result;
}

/** One type for each width. A loop that meets more than four types of array is many times slower. */
function bitsOf({ BYTES_PER_ELEMENT: width, buffer, byteOffset, length }: TypedArray): TypedArray {
  if (width === 1) return new Uint8Array(buffer, byteOffset, length);
  if (width === 2) return new Uint16Array(buffer, byteOffset, length);
  return width === 4 ? new Int32Array(buffer, byteOffset, length) : new Float64Array(buffer, byteOffset, length);
}

/** A broadcast has several receives, a write and a read can have several messages, and either side may be recorded later. */
function keepMessageIndexes(rows: Uint32Array, { send, receive, bytes, basis }: MessageRows, previous: MessageTable): Uint32Array {
  const byEvent = new Map<number, number>();
  const linkOfReceive = new Map<number, number>();
  /** By index: the next one with the same send; −1 if there is none. */
  const nextOfSend = new Int32Array(previous.count);
  for (let index = previous.count - 1; index >= 0; index--) {
    // The events of a link through a broker also have their messages to and from the broker.
    if (previous.basis[index] !== 0 && previous.bytes[index] < 0) {
      linkOfReceive.set(previous.receive[index], index);
      continue;
    }
    nextOfSend[index] = byEvent.get(previous.send[index]) ?? -1;
    if (previous.send[index] >= 0) byEvent.set(previous.send[index], index);
    if (previous.receive[index] >= 0) byEvent.set(previous.receive[index], index);
  }
  /** The messages of a write keep their order. */
  const cursors = new Map<number, number>();
  const inItsWrite = (row: number): number | undefined => {
    const index = cursors.get(send[row]) ?? byEvent.get(send[row]) ?? -1;
    if (index < 0) return undefined;
    if (nextOfSend[index] >= 0 || cursors.has(send[row])) cursors.set(send[row], nextOfSend[index]);
    return index;
  };
  const ifSame = (index: number | undefined, row: number): number | undefined =>
    index !== undefined && previous.send[index] === send[row] && previous.receive[index] === receive[row] ? index : undefined;
  return keepRowIndexes(
    rows,
    (row) => (bytes[row] >= 0 ? inItsWrite(row) : basis[row] !== 0 ? linkOfReceive.get(receive[row]) : undefined),
    (row) => ifSame(byEvent.get(send[row]), row) ?? ifSame(byEvent.get(receive[row]), row),
    (row) => byEvent.get(send[row]),
    (row) => byEvent.get(receive[row]),
  );
}
