// Remembers which nodes have passed an object on, and into which arrays, so that its arrival has a sender however it has traveled.

import { isProxy } from '../../base/intrinsics.ts';
import { makeRoom, refuse } from '../../base/refusals.ts';
import { idOf } from '../../resources/registry.ts';
import { isData, someField } from './contents.ts';
import { createHiddenField } from './hiddenField.ts';
import { type Departure, type Instance, outside, unknownDeparture } from './instance.ts';

/** An object with more sends has an unknown sender, unless it arrives by a call or in an envelope. A longer array is not searched. */
const maxSends = 256;
const maxQueuedTexts = 10_000;
const { isArray } = Array;

/** Stands for all arrays that can't be read without running code of the program. */
export const unreadMailbox = 0;

export function idOfMailbox(array: unknown): number {
  return isData(array) ? idOf(array) : unreadMailbox;
}

interface Send {
  readonly departure: Departure;
  /** False if the node may only have stored the object, as in its log. */
  readonly isGiven: boolean;
  /** The array in which this copy may still be. */
  mailbox: number | undefined;
  readonly wasQueued: boolean;
  /** Whether its array has had a copy from elsewhere at the same time. */
  isMixed: boolean;
}

/** It is replaced, and never changed. */
const noSends: Send[] = [];

class SendHistory {
  #sends: Send[] = noSends;
  /** By node: the id of the thread's latest departure when that node has received the object. Most objects have one receiver. */
  #receipts: Map<Instance, number> | undefined;
  #receiver: Instance | undefined;
  #receivedAt = 0;
  #isFull = false;
  wasQueued = false;
  /** Whether the code of a node has passed it on, and not only a transport. */
  isOriginal = false;
  /** Whether a callback has built it that a node runs, as an actor runs its behavior. */
  isOfCallback = false;
  /** Whether a node has taken it out of a mailbox. Only such an object can arrive in that way at a node that has had it. */
  wasTaken = false;
  /** The call by which a driver has last given it to a node. 0 if code without probes may have it, and −1 if only nodes have. */
  drivenAt = -1;

  /** Whether a node has put it into an array that is not its own, where it still is. */
  get isPosted(): boolean {
    return this.#find(({ isGiven, mailbox, departure }) => isGiven && mailbox !== undefined && departure.from !== outside) !== undefined;
  }

  get isQueued(): boolean {
    return this.#find(({ mailbox }) => mailbox !== undefined) !== undefined;
  }

  /** Whether a driver has it, and a node has passed it on too. Its identity then says nothing about its sender. */
  get isShared(): boolean {
    return this.drivenAt >= 0 && !this.isOnlyFrom(outside);
  }

  /** Whether only its mailbox can tell its sender. */
  get needsMailbox(): boolean {
    return this.isShared || (this.wasQueued && this.#hasRival(this.#find((send) => send.wasQueued)?.departure.from, undefined));
  }

  /** Whether this party alone has passed it on, and has not got it from elsewhere. */
  isOnlyFrom(party: Instance): boolean {
    const isFromElsewhere = party !== outside && this.#receiptOf(party) >= 0;
    return this.#sends.length > 0 && !this.#isFull && !isFromElsewhere && !this.#find(({ departure }) => departure.from !== party);
  }

  /** Whether another node than this one has passed it on. */
  isAlsoFromOther(node: Instance): boolean {
    return this.#isFull || this.#find(({ departure: { from } }) => from !== node && from !== outside) !== undefined;
  }

  isKnownTo(node: Instance): boolean {
    return this.#isFull || this.#receiptOf(node) >= 0 || this.#find(({ departure }) => departure.from === node) !== undefined;
  }

  add(departure: Departure, isGiven: boolean, mailbox?: number, isMixed = false): void {
    if (departure.from !== outside && this.isOnlyFrom(outside)) {
      if (this.drivenAt < 0) this.drivenAt = 0;
      if (!this.isQueued) this.#sends = noSends;
    }
    // A helper can build a message that is not proven, and return it to the node that then sends it.
    if (departure !== unknownDeparture && this.#sends.length === 1 && this.#sends[0]!.departure === unknownDeparture) this.#sends = noSends;
    const sends = this.#sends;
    let at = 0;
    while (at < sends.length && (sends[at]!.departure.from !== departure.from || sends[at]!.mailbox !== undefined)) at++;
    const send = { departure, isGiven, mailbox, wasQueued: mailbox !== undefined || sends[at]?.wasQueued === true, isMixed };
    this.wasQueued ||= send.wasQueued;
    // An empty array would grow by 17 entries.
    if (sends.length === 0) this.#sends = [send];
    else if (at < maxSends) sends[at] = send;
    else if (sends[at - 1]!.departure !== departure) this.#isFull = refuse('details') ?? true;
  }

  /** To be called before the array gets the value. No probe sees `length = 0` or `splice`, so the record is compared with the array. */
  enqueue(array: unknown, value: object, departure: Departure | undefined, isGiven: boolean): void {
    const mailbox = idOfMailbox(array);
    const first = this.#find((send) => send.mailbox === mailbox);
    const isHeld = (first !== undefined || (isGiven && this.wasQueued) || this.drivenAt >= 0) && mayHold(array, value, first !== undefined);
    const isMixed = isHeld && (first === undefined || first.isMixed || first.departure.from !== departure?.from);
    for (let at = 0; first !== undefined && at < this.#sends.length; at++) {
      const send = this.#sends[at]!;
      if (send.mailbox === mailbox) [send.mailbox, send.isMixed] = [isHeld ? mailbox : undefined, isMixed];
    }
    if (departure !== undefined) this.add(departure, isGiven, mailbox, isMixed);
  }

  /** The departure of the oldest copy in this array. Undefined if no node was seen to put one there. */
  sentTo(mailbox: number, removes = false): Departure | undefined {
    const send = this.#find((each) => each.mailbox === mailbox);
    if (send !== undefined && removes) send.mailbox = undefined;
    return send?.isMixed ? unknownDeparture : send?.departure.from === outside ? undefined : send?.departure;
  }

  /** Takes one copy out of this array, into which it may have been moved without a probe. Undefined if that is no message. */
  take(mailbox: number, taker: Instance | undefined): Departure | undefined {
    const removes = !this.isOnlyFrom(outside);
    // An array that could not be read is presumed to be this one, unless a driver passes the object in arrays.
    const exact =
      (mailbox === unreadMailbox ? undefined : this.sentTo(mailbox, removes)) ??
      (this.drivenAt > 0 ? this.sentTo(unreadMailbox, removes) : undefined);
    if (exact !== undefined) return exact;
    const isKnown = taker !== undefined && this.isKnownTo(taker);
    if (this.isShared) return this.isPosted && !isKnown ? unknownDeparture : undefined;
    const isNews = !isKnown || this.wasTaken;
    const send =
      this.#find(({ mailbox, departure, isGiven }) => mailbox !== undefined && departure.from === taker && !(isNews && isGiven)) ??
      this.#find(({ mailbox, isGiven }) => mailbox !== undefined && isNews && (isGiven || !isKnown));
    // A heap moves its entries, so it can remove one several times.
    if (send === undefined) return this.departureTo(taker, taker !== undefined);
    send.mailbox = undefined;
    return send.departure.from !== taker && this.#hasRival(send.departure.from, taker) ? unknownDeparture : send.departure;
  }

  noteReceipt(node: Instance, latestId: number): void {
    if (this.#receiver !== undefined && this.#receiver !== node) {
      this.#receipts ??= new Map();
      this.#receipts.set(this.#receiver, this.#receivedAt);
    }
    this.#receiver = node;
    this.#receivedAt = latestId;
  }

  /**
   * The departure by which it can have reached a node since that has last received it. Undefined if there is none.
   * @param isInside - whether the node's own work has come across it. Nodes share much data, so it must then be new and in a mailbox.
   */
  departureTo(node: Instance | undefined, isInside: boolean): Departure | undefined {
    if (isInside && this.isKnownTo(node!)) return undefined;
    const receivedAt = this.#receiptOf(node);
    if (this.#isFull) return receivedAt < 0 ? unknownDeparture : undefined;
    let found: Departure | undefined;
    let mustBePosted = isInside;
    for (let at = 0; at < this.#sends.length; at++) {
      const { departure, isGiven, mailbox } = this.#sends[at]!;
      const isPosted = isGiven && mailbox !== undefined;
      if ((!isGiven && this.drivenAt >= 0) || departure.from === node || departure.id <= receivedAt) continue;
      if (mustBePosted && !isPosted) continue;
      if (found === undefined || isPosted !== mustBePosted) found = departure;
      else if (found.from !== departure.from) found = unknownDeparture;
      mustBePosted = isPosted;
    }
    return found !== undefined && this.#hasRival(found.from, isInside ? node : undefined) && this.needsMailbox ? unknownDeparture : found;
  }

  /** Whether a party other than these has ever queued it. Its copy can be anywhere by now, because a driver moves copies without probes. */
  #hasRival(sender: Instance | undefined, receiver: Instance | undefined): boolean {
    return this.#isFull || !!this.#find(({ wasQueued, departure: { from } }) => wasQueued && from !== sender && from !== receiver);
  }

  #find(test: (send: Send) => boolean): Send | undefined {
    for (let at = 0; at < this.#sends.length; at++) if (test(this.#sends[at]!)) return this.#sends[at];
    return undefined;
  }

  #receiptOf(node: Instance | undefined): number {
    return node === undefined ? -1 : node === this.#receiver ? this.#receivedAt : (this.#receipts?.get(node) ?? -1);
  }
}

/** `otherwise`: the answer for an array that can't be searched. */
function mayHold(array: unknown, value: object, otherwise: boolean): boolean {
  const canSearch = !isProxy(array) && isArray(array) && array.length <= maxSends;
  return canSearch ? someField(array, (each) => each === value, maxSends) : otherwise;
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

export function enqueueText(text: string, departure: Departure): void {
  const history = ofTexts.get(text) ?? new SendHistory();
  makeRoom(ofTexts, maxQueuedTexts, 'details');
  ofTexts.set(text, history);
  history.add(departure, true, unreadMailbox);
}

export function takeText(text: string, taker: Instance | undefined): Departure | undefined {
  const history = ofTexts.get(text);
  const departure = history?.take(unreadMailbox, taker);
  if (history?.isQueued === false) ofTexts.delete(text);
  return departure;
}
