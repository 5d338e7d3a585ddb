// Remembers which nodes have left an object in a transport, and in which arrays, so that its arrival has a sender however it has traveled.

import { makeRoom } from '../../base/refusals.ts';
import { idOf } from '../../resources/registry.ts';
import { isData, isList, someField } from './contents.ts';
import { createHiddenField } from './hiddenField.ts';
import { type Departure, type Instance, outside, unknownDeparture } from './instance.ts';

/** A longer array is not searched. */
const maxSearched = 256;
const maxTexts = 10_000;

/** A copy of a value in one array. */
interface Entry {
  readonly array: number;
  departure: Departure;
  /** The id of the departure, also after that has become unknown. */
  readonly id: number;
  /** False if the node may only have stored the value, as in its log. */
  readonly isGiven: boolean;
}

const noEntries: readonly Entry[] = [];

export class SendHistory {
  /** The latest departure from a node. It is unknown once two nodes have left the object. */
  departure: Departure | undefined;
  /** When the harness has written it as a literal. */
  written: Departure | undefined;
  /** Whether the harness has it too, or can read it from a node. Only its array then tells its sender. */
  isShared = false;
  /** Whether a node has left it outside of its own fields, and whether that was in an array. */
  isGiven = false;
  isPosted = false;
  wasQueued = false;
  /** Whether it has arrived deep within a message, as an entry of a log does. */
  isPayload = false;
  /** Whether it had no object among its fields, which need not be read again. */
  isFlat = false;
  wasRemoved = false;
  #latestId = 0;
  /** The oldest first. */
  #entries: readonly Entry[] = noEntries;
  /** By node: the id of the thread's latest departure when that node has received the object. Most objects have one receiver. */
  #receipts: Map<Instance, number> | undefined;
  #receiver: Instance | undefined;
  #receivedAt = 0;

  /** The departure that its identity alone proves. */
  get soleDeparture(): Departure | undefined {
    return this.departure && this.isShared ? unknownDeparture : this.departure;
  }

  leave(departure: Departure, isGiven: boolean, isQueued: boolean): void {
    this.wasQueued ||= isQueued;
    this.isShared ||= departure.from === outside;
    if (departure.from === outside) return;
    const before = this.departure ?? departure;
    this.departure = before.from === departure.from ? departure : unknownDeparture;
    if (!this.isKnownTo(before.from)) this.noteReceipt(before.from, 0);
    if (!this.isKnownTo(departure.from)) this.noteReceipt(departure.from, 0);
    if (departure.id > this.#latestId) this.#latestId = departure.id;
    this.isGiven ||= isGiven;
    this.isPosted ||= isGiven && isQueued;
  }

  /** To be called before the array gets the value. No probe sees `length = 0` or `splice`, so the record is compared with the array. */
  enqueue(array: unknown, value: unknown, departure: Departure, isGiven: boolean): void {
    const [id, first] = [idOfArray(array), this.entryIn(array)];
    const isHeld = (first !== undefined || this.isShared || this.isPosted) && mayHold(array, value, first !== undefined);
    const isMixed = isHeld && first?.departure.from !== departure.from;
    const entries: Entry[] = [];
    for (let at = this.#entries.length === maxSearched ? 1 : 0; at < this.#entries.length; at++) {
      const entry = this.#entries[at]!;
      if (isMixed && entry.array === id) entry.departure = unknownDeparture;
      if (isHeld || entry.array !== id) entries[entries.length] = entry;
    }
    entries[entries.length] = { array: id, departure: isMixed ? unknownDeparture : departure, id: departure.id, isGiven };
    this.#entries = entries;
    this.leave(departure, isGiven, true);
  }

  /** The oldest copy in this array. Undefined if no push was seen. */
  entryIn(array: unknown): Entry | undefined {
    for (let at = 0, id = this.#entries.length && idOfArray(array); at < this.#entries.length; at++)
      if (this.#entries[at]!.array === id) return this.#entries[at];
    return undefined;
  }

  /** An array that could not be read at a push is presumed to be this one. */
  take(value: unknown, array: unknown): Entry | undefined {
    const [entry, entries]: [Entry | undefined, Entry[]] = [this.entryIn(array) ?? this.entryIn(undefined), []];
    for (let at = 0; at < this.#entries.length; at++) if (this.#entries[at] !== entry) entries[entries.length] = this.#entries[at]!;
    this.#entries = entries;
    this.wasRemoved = true;
    if (typeof value === 'string' && entries.length === 0) ofTexts.delete(value);
    return entry;
  }

  noteReceipt(node: Instance, latestId: number): void {
    if (this.#receiver !== undefined && this.#receiver !== node) {
      this.#receipts ??= new Map();
      this.#receipts.set(this.#receiver, this.#receivedAt);
    }
    this.#receiver = node;
    this.#receivedAt = latestId;
  }

  /** Whether the node has not received it since the departure with this id. */
  isNewTo(node: Instance, id: number = this.#latestId): boolean {
    return id > (node === this.#receiver ? this.#receivedAt : (this.#receipts?.get(node) ?? -1));
  }

  isKnownTo(node: Instance): boolean {
    return this.departure?.from === node || !this.isNewTo(node, 0);
  }
}

/** 0 stands for all arrays that can't be read without running code of the program. */
function idOfArray(array: unknown): number {
  return isData(array) ? idOf(array) : 0;
}

/** `otherwise`: the answer for an array that can't be searched. */
function mayHold(array: unknown, value: unknown, otherwise: boolean): boolean {
  const canSearch = isList(array) && array.length <= maxSearched;
  return canSearch ? someField(array, (each) => each === value, maxSearched) : otherwise;
}

const ofObjects = createHiddenField<SendHistory>();
/** A text has no identity, so it is known by its content, and only while it is in an array. */
const ofTexts = new Map<string, SendHistory>();

export function historyOf(value: unknown): SendHistory | undefined {
  return isData(value) ? ofObjects.of(value) : undefined;
}

export function openHistory(value: object): SendHistory {
  return ofObjects.of(value) ?? ofObjects.set(value, new SendHistory());
}

/** Code outside of the nodes can have the value without a send. */
export function share(value: unknown): void {
  if (isData(value)) openHistory(value).isShared = true;
}

/** Whether only other nodes have had the value, and one has left it in a transport. */
export function isOfOther(value: unknown, node: Instance): boolean {
  return historyOf(value)?.isGiven === true && !historyOf(value)!.isKnownTo(node);
}

/** Calls `visit` for the objects among the first fields, until it returns true. */
export function somePart(whole: object, visit: (part: object) => unknown): boolean {
  const history = openHistory(whole);
  if (history.isFlat) return false;
  history.isFlat = !isList(whole);
  return someField(whole, (part) => {
    history.isFlat &&= !isData(part);
    return isData(part) && visit(part);
  });
}

export function historyOfEntry(value: unknown, opens: boolean): SendHistory | undefined {
  if (typeof value !== 'string') return opens ? openHistory(value as object) : historyOf(value);
  if (opens && !ofTexts.has(value)) {
    makeRoom(ofTexts, maxTexts, 'details');
    ofTexts.set(value, new SendHistory());
  }
  return ofTexts.get(value);
}
