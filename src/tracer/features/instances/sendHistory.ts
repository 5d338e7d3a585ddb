// Remembers which nodes have passed an object on, so that its arrival has a sender however it has traveled.

import { makeRoom, refuse } from '../../base/refusals.ts';
import { isData } from './contents.ts';
import { createHiddenField } from './hiddenField.ts';
import { type Departure, type Instance, outside, unknownDeparture } from './instance.ts';
import { Placements, unreadArray } from './placements.ts';

/** An object with more has an unknown sender, unless it arrives by a call or in an envelope. */
const maxPasses = 32;
const maxQueuedTexts = 10_000;

interface Pass {
  departure: Departure;
  /** How many copies may still be in arrays. */
  queued: number;
  hasQueued: boolean;
  /** False if the node may only have stored it, as in its log. */
  isGiven: boolean;
}

export class SendHistory {
  #passes: Pass[] = [];
  /** By node: the id of the thread's latest departure when it has received the object. */
  #received: Map<Instance, number> | undefined;
  /** Most objects have one receiver, and need no map. */
  #receiver: Instance | undefined;
  #receivedAt = 0;
  #queued = 0;
  #placements: Placements | undefined;
  /** Whether it is unknown whose copies are still in arrays. */
  #isMixed = false;
  #isFull = false;
  wasQueued = false;
  /** Whether the code of a node has passed it on, and not only a transport. */
  isOriginal = false;
  /** Whether a node has taken it out of a queue as a message. Only such an object can arrive in that way at a node that has had it. */
  wasTaken = false;

  /**
   * The call by which a driver has last given it to a node, and can give it to others. 0 if it only has it, and −1 if it has not.
   * Whoever has put it into an array without a push counts as a driver.
   */
  drivenAt = -1;

  /** Whether a node has put it into an array that is not its own, where it still is. */
  get isPosted(): boolean {
    for (let at = 0; at < this.#passes.length; at++) {
      const { isGiven, queued, departure } = this.#passes[at]!;
      if (isGiven && queued > 0 && departure.from !== outside) return true;
    }
    return false;
  }

  /** Whether a driver has it, and a node has passed it on too. Its identity then says nothing about its sender. */
  get isShared(): boolean {
    return this.drivenAt >= 0 && !this.isOfDriver;
  }

  /** Whether only the array in which it is found can tell its sender. */
  get needsArray(): boolean {
    return this.isShared || this.#placements?.isContested === true;
  }

  get isQueued(): boolean {
    return this.#queued > 0;
  }

  /** Whether only code outside of the nodes has passed it on. */
  get isOfDriver(): boolean {
    return this.#passes.length === 1 && this.#passes[0]!.departure.from === outside;
  }

  /** Whether this node has passed it on, and has not got it from elsewhere. */
  isOnlyFrom(node: Instance): boolean {
    for (let at = 0; at < this.#passes.length; at++) if (this.#passes[at]!.departure.from !== node) return false;
    return this.#passes.length > 0 && !this.#isFull && this.#receiptOf(node) < 0;
  }

  /** Whether a driver has it, or another node has passed it on. */
  hasOtherSourceThan(node: Instance): boolean {
    for (let at = 0; at < this.#passes.length; at++) if (this.#passes[at]!.departure.from !== node) return true;
    return this.drivenAt >= 0;
  }

  /** Whether this node was the first to put it into a queue, in the way in which it would give it to a peer. */
  isPostedBy(node: Instance): boolean {
    return this.isQueued && this.#passes[0]!.isGiven && this.#passes[0]!.departure.from === node && this.#receiptOf(node) < 0;
  }

  add(departure: Departure, isQueued: boolean, isGiven: boolean): void {
    if (this.isOfDriver && this.drivenAt < 0 && departure.from !== outside) this.drivenAt = 0;
    if (this.isOfDriver && !this.isQueued) this.#passes = [];
    // A helper can build a message that is not proven, and return it to the node that then sends it.
    if (this.#passes.length === 1 && this.#passes[0]!.departure === unknownDeparture && departure !== unknownDeparture) {
      this.#passes = [];
      this.#queued = 0;
    }
    // An empty array would grow by 17 entries.
    if (this.#passes.length === 0) this.#passes = [{ departure, queued: 0, hasQueued: false, isGiven }];
    const passes = this.#passes;
    let at = 0;
    const isFree = ({ departure: other, queued }: Pass): boolean => other === departure || (other.from === departure.from && queued === 0);
    while (at < passes.length && !isFree(passes[at]!)) at++;
    if (at === maxPasses) this.#isFull = refuse('details') ?? true;
    if (this.#isFull) return;
    passes[at] ??= { departure, queued: 0, hasQueued: false, isGiven };
    const pass = passes[at]!;
    pass.departure = departure;
    pass.isGiven = isGiven;
    if (!isQueued) return;
    pass.queued++;
    this.#queued++;
    this.wasQueued = pass.hasQueued = true;
  }

  /** `value` is the object of this history, which the array is about to get. */
  place(array: unknown, value: object, departure: Departure): void {
    this.#placements ??= new Placements(departure.from, array);
    this.#placements.put(array, value, departure, this.drivenAt >= 0);
  }

  /** Undefined if no node was seen to put it into this array. */
  placedIn(array: number): Departure | undefined {
    return array === unreadArray ? undefined : this.#placements?.find(array);
  }

  /** Takes one copy out of this array. Undefined if that is no message. */
  takeFrom(array: number, taker: Instance | undefined): Departure | undefined {
    const exact = array === unreadArray ? undefined : this.#placements?.take(array);
    // An array that could not be read is presumed to be this one, unless a driver passes the object in arrays.
    const placed = exact ?? (this.drivenAt === 0 ? undefined : this.#placements?.take(unreadArray));
    if (placed !== undefined && (this.needsArray || (placed === exact && taker === undefined))) return this.#takePlaced(placed);
    if (this.isShared) return this.isPosted && !(taker && this.isKnownTo(taker)) ? unknownDeparture : undefined;
    // A heap moves its entries, so it can remove one several times.
    const found = this.take(taker) ?? this.departureTo(taker, taker !== undefined);
    return found !== undefined && found.from !== taker && this.#hasRival(found.from, taker) ? unknownDeparture : found;
  }

  noteReceipt(node: Instance, latestId: number): void {
    if (this.#receiver !== undefined && this.#receiver !== node) {
      this.#received ??= new Map();
      this.#received.set(this.#receiver, this.#receivedAt);
    }
    this.#receiver = node;
    this.#receivedAt = latestId;
  }

  isKnownTo(node: Instance): boolean {
    for (let at = 0; at < this.#passes.length; at++) if (this.#passes[at]!.departure.from === node) return true;
    return this.#isFull || this.#receiptOf(node) >= 0;
  }

  /** Takes one copy out of its array. Undefined if no node has put one in. */
  take(taker: Instance | undefined): Departure | undefined {
    if (taker !== undefined && !this.wasTaken && this.isKnownTo(taker)) return this.#takeOwn(taker);
    if (this.#isFull) return unknownDeparture;
    let oldest: Pass | undefined;
    const isStored = ({ isGiven, departure }: Pass): boolean => !isGiven && departure.from !== taker;
    // A copy that another node has stored counts only if there is no other, and if it can be news to the taker.
    for (let round = 0; round < 2 && oldest === undefined; round++)
      for (let at = 0; at < this.#passes.length; at++) {
        const pass = this.#passes[at]!;
        if (pass.queued === 0 || (isStored(pass) && (round === 0 || pass.departure.id <= this.#receiptOf(taker)))) continue;
        if (!pass.isGiven && pass.departure.from === taker) return this.#remove(pass);
        this.#isMixed ||= oldest !== undefined && oldest.departure.from !== pass.departure.from;
        if (oldest === undefined || pass.departure.id < oldest.departure.id) oldest = pass;
      }
    const isMixed = this.#isMixed;
    const departure = oldest && this.#remove(oldest);
    return departure && isMixed ? unknownDeparture : departure;
  }

  /**
   * The departure by which it can have reached a node since that has last received it. Undefined if there is none.
   * @param isInside - whether the node's own work has come across it. Nodes share much data, so it must then be new and in a queue.
   */
  departureTo(node: Instance | undefined, isInside: boolean): Departure | undefined {
    if (isInside && this.isKnownTo(node!)) return undefined;
    const receivedAt = this.#receiptOf(node);
    if (this.#isFull) return receivedAt < 0 ? unknownDeparture : undefined;
    let found: Departure | undefined;
    let mustBeQueued = isInside;
    for (let at = 0; at < this.#passes.length; at++) {
      const { departure, isGiven, queued } = this.#passes[at]!;
      if (!isGiven && this.drivenAt >= 0) continue;
      const isInQueue = isGiven && queued > 0;
      if (departure.from === node || departure.id <= receivedAt || (mustBeQueued && !isInQueue)) continue;
      if (found === undefined || isInQueue !== mustBeQueued) found = departure;
      else if (found.from !== departure.from) found = unknownDeparture;
      mustBeQueued = isInQueue;
    }
    return found !== undefined && this.#hasRival(found.from, isInside ? node : undefined) ? unknownDeparture : found;
  }

  /** Whether a node other than these has ever queued it. Its copy can be anywhere by now, because a driver moves copies without probes. */
  #hasRival(sender: Instance, receiver: Instance | undefined): boolean {
    for (let at = 0; this.#placements?.isContested && at < this.#passes.length; at++) {
      const { hasQueued, departure } = this.#passes[at]!;
      if (hasQueued && departure.from !== sender && departure.from !== receiver) return true;
    }
    return false;
  }

  #takePlaced(placed: Departure): Departure {
    for (let at = 0; at < this.#passes.length; at++) {
      const pass = this.#passes[at]!;
      if (pass.queued > 0 && pass.departure === placed) return this.#remove(pass);
    }
    return placed;
  }

  #takeOwn(taker: Instance): Departure | undefined {
    for (let at = 0; at < this.#passes.length; at++) {
      const pass = this.#passes[at]!;
      if (pass.queued > 0 && pass.departure.from === taker) return this.#remove(pass);
    }
    return undefined;
  }

  #remove(pass: Pass): Departure {
    pass.queued--;
    if (--this.#queued === 0) this.#isMixed = false;
    return pass.departure;
  }

  #receiptOf(node: Instance | undefined): number {
    return node === undefined ? -1 : node === this.#receiver ? this.#receivedAt : (this.#received?.get(node) ?? -1);
  }
}

export class SendHistories {
  readonly #ofObjects = createHiddenField<SendHistory>();
  /** A text has no identity, so it is known by its content, and only while it is in an array. */
  readonly #ofTexts = new Map<string, SendHistory>();

  of(value: unknown): SendHistory | undefined {
    return isData(value) ? this.#ofObjects.of(value) : undefined;
  }

  open(value: object | string): SendHistory {
    const known = typeof value === 'string' ? this.#ofTexts.get(value) : this.#ofObjects.of(value);
    if (known !== undefined) return known;
    const history = new SendHistory();
    if (typeof value === 'string') {
      makeRoom(this.#ofTexts, maxQueuedTexts, 'details');
      this.#ofTexts.set(value, history);
    } else this.#ofObjects.set(value, history);
    return history;
  }

  /** See {@link SendHistory.take}. */
  takeText(text: string, taker: Instance | undefined): Departure | undefined {
    const history = this.#ofTexts.get(text);
    const departure = history?.take(taker);
    if (history?.isQueued === false) this.#ofTexts.delete(text);
    return departure;
  }
}
