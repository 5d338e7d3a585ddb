// Collects the message records of one thread into the columns that message matching reads. Long because it handles each kind of them.

import { firstRows } from '../../model/columns/firstRows.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import type { FieldsOf } from '../../model/facts/observations.ts';
import { linkTraits } from '../../model/kinds/linkKinds.ts';
import { transportTraits } from '../../model/kinds/transports.ts';
import type { HandoffFact } from '../../model/trace/handoffs.ts';
import { maxNameLength } from '../../model/trace/nodes.ts';
import { codeOf, type HttpMark, httpMarks, type Transport, transports } from '../../model/vocabulary.ts';
import { empty, firstCapacity, grown, type TypedArray } from '../rows/growableColumns.ts';
import { IdsByRow } from '../rows/idsByRow.ts';
import {
  type HttpName,
  type MessageEndpoint,
  type MessageOperationKind,
  type Opening,
  operationCode,
  type RecordedLink,
  type ThreadMessages,
} from './messageOperations.ts';
import { type SendName, SendNames } from './sendNames.ts';

/** Bounds the memory for a damaged trace. */
const maxAhead = 100;

interface OpenEndpoint {
  readonly code: number;
  readonly transport: Transport;
  key: string;
  readonly openedNs: number;
  closedNs: number | null;
  opening: Opening | undefined;
  session?: number;
  isLastSendUnsure?: boolean;
  /** In HTTP/2: the row of the header that it has sent last. */
  lastHeader?: number;
  http: HttpName[];
  /** Number of messages so far, including those in gaps. */
  sent: number;
  received: number;
}

/** See the observation `messageAhead`. */
interface Announcement {
  readonly endpoint: number;
  readonly name: SendName | undefined;
  readonly isTimed: boolean;
}

/** Code of the transport of an endpoint that was opened in a gap, until its next record. */
const unknownTransport = codeOf(transports, 'pipe');

/** The id of the one endpoint of all handoffs. No record defines it. */
const brokerEndpoint = -1;

const none: readonly number[] = [];
/** Shared by endpoints until they have a name. */
const noNames: HttpName[] = [];

function isSocket(transport: Transport): boolean {
  const { matching } = transportTraits[transport];
  return matching === 'tcpSockets' || matching === 'unixSockets';
}

/** Call its methods in the order of the thread's records. Ignores messages of endpoints that were never defined. */
export class MessageOperationsBuilder {
  #length = 0;
  #kind: Uint8Array = empty.uint8;
  #timeNs: Float64Array = empty.float64;
  #endpoint: Uint32Array = empty.uint32;
  #event: Uint32Array = empty.uint32;
  #start: Float64Array = empty.float64;
  #bytes: Float64Array = empty.float64;
  #ordinal: Uint32Array = empty.uint32;
  readonly #moved = new IdsByRow();
  readonly #endpoints: OpenEndpoint[] = [];
  /** By id: the index in {@link #endpoints}, unless it is `id − 1`. Endpoints that were opened in a gap are added when they are used. */
  readonly #indexOf = new Map<number, number>();
  /** The number of first endpoints, whose indexes follow from their ids. */
  #inOrder = 0;
  #lastId = 0;
  #socketCount = 0;
  readonly names: SendNames = new SendNames();
  readonly #links: RecordedLink[] = [];
  readonly #handoffs = new Map<HandoffFact, number>();
  /** The row of the last read, and whether something was taken from it. */
  #lastRead = -1;
  #isTaken = false;
  /** The row that the next name belongs to; −1 if there is none. */
  #lastSend = -1;
  /** The announced messages without a send. There are several if a getter of one message posts another. */
  readonly #ahead: Announcement[] = [];

  /** Number of rows, and the index of the next one. */
  get length(): number {
    return this.#length;
  }

  /** Number of rows, and of further messages in them. */
  get size(): number {
    return this.#length + this.names.partCount + this.#links.length + this.#handoffs.size;
  }

  get endpoints(): readonly MessageEndpoint[] {
    return this.#endpoints;
  }

  /** Of the endpoints, those of TCP and Unix sockets. */
  get socketCount(): number {
    return this.#socketCount;
  }

  /** `timeNs`: time of the last record that has one. */
  endpoint(timeNs: number, transport: number, key: string): void {
    this.#open(++this.#lastId, transport, key, timeNs);
  }

  #open(id: number, code: number, key: string, openedNs: number): number {
    const transport = transports[code] ?? 'pipe';
    const endpoint = { code, transport, key, openedNs, closedNs: null, opening: undefined, http: noNames, sent: 0, received: 0 };
    const index = this.#endpoints.push(endpoint) - 1;
    if (index === this.#inOrder && id === index + 1) this.#inOrder++;
    else this.#indexOf.set(id, index);
    if (isSocket(transport)) this.#socketCount++;
    return index;
  }

  /** After a gap: `endpoints` endpoints have been opened so far, some of them in the gap. */
  skipTo(endpoints: number): void {
    this.#lastId = Math.max(this.#lastId, endpoints);
  }

  /** Returns −1 if no endpoint has this id. */
  #find(id: number): number {
    if (id > 0 && id <= this.#inOrder) return id - 1;
    const known = this.#indexOf.get(id);
    if (known !== undefined) return known;
    return id > 0 && id <= this.#lastId ? this.#open(id, unknownTransport, '', 0) : -1;
  }

  /** Sets the state of an endpoint after a gap. */
  endpointSnapshot(timeNs: number, endpoint: number, transport: number, key: string, sent: number, received: number): void {
    const index = this.#find(endpoint);
    const known = this.#endpoints[index];
    if (known === undefined) return;
    const isNew = known.key === '' && known.sent === 0 && known.received === 0;
    const openedNs = isNew ? timeNs : known.openedNs;
    this.#endpoints[index] = { ...known, code: transport, transport: transports[transport] ?? 'pipe', key, openedNs, sent, received };
    if (!isSocket(known.transport) && isSocket(this.#endpoints[index].transport)) this.#socketCount++;
  }

  /** Returns the transport's code; 0 if the endpoint is unknown. */
  transportOf(endpoint: number): number {
    return this.#endpoints[this.#find(endpoint)]?.code ?? 0;
  }

  endpointKey(endpoint: number, key: string): void {
    const known = this.#endpoints[this.#find(endpoint)];
    if (known !== undefined) known.key = key;
  }

  setOpening(endpoint: number, opening: Opening | undefined): void {
    const known = this.#endpoints[this.#find(endpoint)];
    if (known !== undefined) known.opening = opening;
  }

  setSession(endpoint: number, session: number): void {
    const known = this.#endpoints[this.#find(endpoint)];
    if (known !== undefined) known.session = session;
  }

  endpointClosed(timeNs: number, endpoint: number): void {
    const known = this.#endpoints[this.#find(endpoint)];
    if (known !== undefined) known.closedNs ??= timeNs;
  }

  http(endpoint: number, mark: number, facts: Omit<HttpName, 'mark'>): void {
    const transportName: HttpMark | undefined = httpMarks[mark];
    const known = this.#endpoints[this.#find(endpoint)];
    if (transportName === undefined || known === undefined) return;
    if (known.http === noNames) known.http = [];
    this.addHttp(known.http, { mark: transportName, ...facts });
  }

  /** Names the last send or write. With an `end` other than 0, only its message that ends there. With an `endpoint`, its last header. */
  name(name: SendName | undefined, end: number, endpoint = 0): void {
    const row = endpoint === 0 ? this.#lastSend : (this.#endpoints[this.#find(endpoint)]?.lastHeader ?? -1);
    if (row >= 0 && name !== undefined) this.names.add(row, this.#bytes[row], name, end);
  }

  /** `addReceive`: adds the event of a further take in the last read. */
  link(timeNs: number, { link, role, endpoint, offset, key, name, values }: FieldsOf<'link'>, addReceive: () => number): void {
    const [index, read] = [this.#find(endpoint), this.#lastRead];
    if (index < 0) return;
    const end = this.#start[read] + this.#bytes[read];
    const isInLastRead = role === 'take' && this.#endpoint[read] === index + 1 && offset >= this.#start[read] && offset < end;
    const needsRow = isInLastRead && this.#isTaken && !linkTraits[link].isForwarded;
    const ownRow = needsRow ? this.add('receive', timeNs, addReceive(), endpoint, end, 0) : -1;
    this.#isTaken ||= isInLastRead;
    const own = values ? this.names.read('', 'content', values) : undefined;
    this.#links.push({ link, role, index, offset, key, name: name.slice(0, maxNameLength), timeNs, ownRow, own });
  }

  /** `addEvent`: adds the event of a send or a receive. */
  handoff(fact: HandoffFact, addEvent: (kind: 'send' | 'receive') => number): void {
    if (fact.kind === 'handoffSettled' || fact.hasOwnMessage) return void this.#handoffs.set(fact, -1);
    if (!this.#indexOf.has(brokerEndpoint)) this.#open(brokerEndpoint, codeOf(transports, 'broker'), '', fact.timeNs);
    const kind = fact.kind === 'handoffSent' ? 'send' : 'receive';
    // The next name in the records belongs to the last write.
    const lastSend = this.#lastSend;
    this.#handoffs.set(fact, this.add(kind, fact.timeNs, addEvent(kind), brokerEndpoint, 0, 0));
    this.#lastSend = lastSend;
  }

  announce(endpoint: number, name: SendName | undefined, isTimed: boolean): void {
    if (endpoint === 0) this.#ahead.pop();
    else if (this.#ahead.length < maxAhead) this.#ahead.push({ endpoint, name, isTimed });
  }

  /** At the end of the thread: returns the announced message that has no send, if there is one. */
  endAhead(): Announcement | undefined {
    const last = this.#ahead.at(-1);
    const known = this.#endpoints[this.#find(last?.endpoint ?? 0)];
    if (known === undefined) return undefined;
    known.isLastSendUnsure = true;
    return last;
  }

  forgetLastSend(): void {
    this.#lastSend = -1;
    this.#ahead.length = 0;
  }

  /** `to`: the names of the same endpoint so far. */
  protected addHttp(to: HttpName[], name: HttpName): void {
    to.push(name);
  }

  /** Adds a send or receive. Amortized O(1). @returns the index of the new row; -1 if the endpoint or its transport is unknown */
  add(
    kind: MessageOperationKind,
    timeNs: number,
    event: number,
    endpoint: number,
    start: number,
    bytes: number,
    moved: readonly number[] = none,
  ): number {
    const index = this.#find(endpoint);
    const of = this.#endpoints[index];
    this.#lastSend = -1;
    if (of === undefined || transports[of.code] === undefined) return -1;
    const row = this.#length++;
    if (kind === 'send' || kind === 'write') this.#lastSend = row;
    if (kind === 'send' && of.transport === 'http2') of.lastHeader = row;
    if (kind === 'read') {
      this.#lastRead = row;
      this.#isTaken = false;
    }
    if (row === this.#kind.length) this.#grow();
    this.#kind[row] = operationCode[kind];
    this.#timeNs[row] = timeNs;
    this.#endpoint[row] = index + 1;
    this.#event[row] = event;
    this.#start[row] = start;
    this.#bytes[row] = bytes;
    this.#ordinal[row] = kind === 'send' || kind === 'write' ? of.sent++ : of.received++;
    if (kind === 'send' && this.#ahead.at(-1)?.endpoint === endpoint) this.name(this.#ahead.pop()!.name, 0);
    const transferred = moved.length === 0 ? none : moved.map((id) => this.#find(id) + 1);
    if (transferred.length > 0) this.#moved.add(row, transferred);
    return row;
  }

  /** The result is valid until more rows are added. */
  handoffFacts(): Iterable<HandoffFact> {
    return this.#handoffs.keys();
  }

  finish(thread: Omit<ThreadMessages, 'endpoints' | 'operations' | 'links' | 'handoffs'>): ThreadMessages {
    const length = this.#length;
    return {
      endpoints: this.#endpoints satisfies readonly MessageEndpoint[],
      operations: {
        length,
        kind: firstRows(this.#kind, length),
        timeNs: firstRows(this.#timeNs, length),
        endpoint: firstRows(this.#endpoint, length),
        event: firstRows(this.#event, length),
        start: firstRows(this.#start, length),
        bytes: firstRows(this.#bytes, length),
        ordinal: firstRows(this.#ordinal, length),
        moved: this.#moved,
        names: this.names.names,
        parts: this.names.parts,
      },
      links: this.#links,
      handoffs: this.#handoffs,
      ...thread,
    };
  }

  /** Frees most of its memory. Neither it nor a result of {@link finish} may be used afterwards. */
  release(): void {
    for (const column of this.#columns()) freeColumn(column);
    this.#endpoints.length = 0;
    this.#moved.clear();
    this.names.parts.clear();
  }

  #columns(): readonly TypedArray[] {
    return [this.#kind, this.#timeNs, this.#endpoint, this.#event, this.#start, this.#bytes, this.#ordinal];
  }

  #grow(): void {
    const before = this.#columns();
    const capacity = Math.max(firstCapacity, this.#kind.length * 2);
    this.#kind = grown(this.#kind, capacity);
    this.#timeNs = grown(this.#timeNs, capacity);
    this.#endpoint = grown(this.#endpoint, capacity);
    this.#event = grown(this.#event, capacity);
    this.#start = grown(this.#start, capacity);
    this.#bytes = grown(this.#bytes, capacity);
    this.#ordinal = grown(this.#ordinal, capacity);
    for (const column of before) freeColumn(column);
  }
}
