// Remembers which nodes have left an object in a transport, and in which arrays, so that its arrival has a sender however it has traveled.

import { makeRoom } from '../../base/refusals.ts';
import { idOf } from '../../resources/registry.ts';
import { isData, isList, someField } from './contents.ts';
import { createHiddenField } from './hiddenField.ts';
import { type Departure, type Instance, outside, unknownDeparture } from './instance.ts';

/** A longer array is not searched. */
const maxSearched = 256;
const maxTexts = 10_000;

/** One copy of a value in an array. */
interface Entry {
  departure: Departure;
  /** The id of the departure, also after that has become unknown. */
  readonly id: number;
  /** False if the node may only have stored the value, as in its log. */
  readonly isGiven: boolean;
  /** The copy that was pushed before it. */
  readonly older: Entry | undefined;
  isRemoved: boolean;
}

export class SendHistory {
  /** The latest departure from a node. It is unknown once two nodes have left the object. */
  departure: Departure | undefined;
  /** When the driver has written it as a literal. */
  written: Departure | undefined;
  /** Whether the driver has it too, or can read it from a node. Only its array then tells its sender. */
  isShared = false;
  /** Whether a node has left it outside of its own fields, and whether that was in an array. */
  isGiven = false;
  isPosted = false;
  wasQueued = false;
  wasRemoved = false;
  #latestId = 0;
  /** By the id of an array: the newest copy. */
  #entries: Record<number, Entry | undefined> | undefined;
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
    if (this.departure !== departure) for (const { from } of [before, departure]) if (!this.isKnownTo(from)) this.noteReceipt(from, 0);
    if (departure.id > this.#latestId) this.#latestId = departure.id;
    this.isGiven ||= isGiven;
    this.isPosted ||= isGiven && isQueued;
  }

  /** To be called before the array gets the value. No probe sees `length = 0` or `splice`, so the record is compared with the array. */
  enqueue(array: unknown, value: unknown, departure: Departure, isGiven: boolean): void {
    const newest = this.#entries?.[idOfArray(array)];
    const isHeld = (newest !== undefined || this.isShared || this.isPosted) && mayHold(array, value, newest?.isRemoved === false);
    const isMixed = isHeld && newest?.departure.from !== departure.from;
    const older = isHeld ? newest : undefined;
    for (let at = older; isMixed && at !== undefined && at.departure !== unknownDeparture; at = at.older) at.departure = unknownDeparture;
    this.#entries ??= {};
    this.#entries[idOfArray(array)] = {
      departure: isMixed ? unknownDeparture : departure,
      id: departure.id,
      isGiven,
      older,
      isRemoved: false,
    };
    this.leave(departure, isGiven, true);
  }

  /** The oldest copy in this array. Undefined if no push was seen. */
  entryIn(array: unknown): Entry | undefined {
    let entry = this.#entries?.[idOfArray(array)];
    while (entry?.older?.isRemoved === false) entry = entry.older;
    return entry?.isRemoved ? undefined : entry;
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
/** A text has no identity, so only its entries count. */
const ofTexts = new Map<string, SendHistory>();

export function historyOf(value: unknown): SendHistory | undefined {
  return isData(value) ? ofObjects.of(value) : undefined;
}

export function openHistory(value: object): SendHistory {
  return ofObjects.of(value) ?? ofObjects.set(value, new SendHistory());
}

/** Whether only other nodes have had the value, and one has left it in a transport. */
export function isOfOther(value: unknown, node: Instance): boolean {
  return historyOf(value)?.isGiven === true && !historyOf(value)!.isKnownTo(node);
}

export function historyOfText(text: string): SendHistory {
  makeRoom(ofTexts, maxTexts, 'details');
  if (!ofTexts.has(text)) ofTexts.set(text, new SendHistory());
  return ofTexts.get(text)!;
}
