// Follows values into calls and queues, and out of them again.

import { callTraits } from '../../../model/source/instanceProbes.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import { carries, contains, isBytes, isData, someField } from './contents.ts';
import { mayBeOutdated } from './findSender.ts';
import { actingNodeOf, type Envelope, type Frame, noFacts, routeOf } from './frame.ts';
import { type Departure, type Instance, outside, unknownDeparture } from './instance.ts';
import type { InstanceParts } from './parts.ts';
import { idOfArray, unreadArray, withoutNode } from './placements.ts';

const { queues, keeps, isOwnMethod, isLiteral, readsThis } = callTraits;

export class MessageFlow {
  readonly #parts: InstanceParts;
  /** What a function has just taken out of a queue and returned. Its caller does not take it again. */
  #returned: unknown;
  /** By object: the first node in whose array a loop or a spread of another node has found it. */
  readonly #holders = new WeakMap<object, Instance>();

  constructor(parts: InstanceParts) {
    this.#parts = parts;
  }

  /** The moment for what the running code passes on; undefined if it works for no node, or for one that is not certain. */
  departureOf({ base, transit }: Frame): Departure | undefined {
    if (base === undefined) return transit.departure;
    return base.scheduled ?? transit.sendCall?.departure ?? this.#parts.deliveries.depart(base.owner!, base.callSite);
  }

  /** The value is an argument of the frame's next call. `queue`: the array that gets it. */
  pass(frame: Frame, traits: number, value: unknown, queue?: Operand): void {
    const { histories, owners } = this.#parts;
    this.#returned = undefined;
    if (typeof value === 'string') frame.passedText = value;
    if (traits & readsThis && value !== frame.owner?.key) frame.scheduled = undefined;
    if (typeof value === 'string' && traits & queues && !(traits & keeps && frame.owner)) return this.#passText(frame, value);
    if (!isData(value) || owners.instanceOf(value)) return;
    frame.passedBefore = frame.passed;
    frame.passed = value;
    if (traits & isLiteral) frame.scheduled = undefined;
    if (traits & isOwnMethod && !(traits & queues) && frame.owner) return;
    const departure = this.#departureFor(frame, value, traits);
    if (departure === undefined) return queue && this.#place(value, queue, withoutNode, true);
    const isGiven = !(traits & keeps && frame.owner);
    const history = histories.open(value);
    history.isOriginal ||= frame.owner !== undefined;
    if (traits & queues) this.#noteCopy(value, departure);
    history.add(departure, (traits & queues) !== 0, isGiven);
    if (queue !== undefined) this.#place(value, queue, departure, isGiven);
    if (traits & queues) this.#passContents(value, departure, isGiven, 1, true);
  }

  /** For `queue.push(...list)`. What a transport moves keeps its sender. A node comes across each value, as in a loop. */
  passAll(frame: Frame, traits: number, list: Operand, queue: Operand): void {
    const { histories, copies, owners } = this.#parts;
    if (copies.usesLegacySenderRules()) return;
    const { owner, callSite, spread: values } = frame;
    const source = idOfArray(values);
    const isOfNode = owners.ownerOf(evaluate(queue.slice(0, -1))) !== undefined;
    const passOne = (value: object): void => {
      const history = histories.of(value);
      if (owner !== undefined && history !== undefined) this.see(frame, value, callSite, false, list);
      else this.#noteOfPeer(frame, value, list);
      const departure = owner === undefined ? history?.placedIn(source) : undefined;
      if (departure === undefined) return this.pass(frame, traits, value, queue);
      if (isOfNode) history!.add(departure, true, true);
      this.#place(value, queue, departure, true);
    };
    someField(values, (value) => {
      if (isData(value)) passOne(value);
      return false;
    });
    this.endPass(frame, callSite, true);
  }

  /** A variable gets a new object. That of a driver must not look like the copy of a message. */
  create(frame: Frame, value: unknown): void {
    frame.scheduled = undefined;
    if (frame.node === undefined) this.pass(frame, isLiteral, value);
  }

  /** A node returns a value to other code, which may deliver it or its parts. */
  passResult({ owner, site, result }: Frame): void {
    if (isData(result) && !this.#parts.owners.instanceOf(result))
      this.#passContents([result], this.#parts.deliveries.depart(owner!, site), false, 3);
  }

  /** The value was removed from an array. */
  take(frame: Frame, value: unknown, site: number, queue?: Operand): void {
    if (value === this.#returned) return;
    const { histories } = this.#parts;
    const history = histories.of(value);
    if (history === undefined) this.#noteFound(frame, value, queue);
    const isPosted = frame.owner !== undefined && !frame.isSetup && history?.isPostedBy(frame.owner) && !history.needsArray;
    const departure =
      typeof value === 'string'
        ? histories.takeText(value, frame.owner)
        : history?.takeFrom(idOfArray(queue && evaluate(queue)), frame.owner);
    if (departure === undefined) this.#noteOfDriver(frame, value);
    if (departure === undefined) return forget(frame, value);
    this.#open(frame, value, departure, site);
    if (isPosted && departure.from === frame.owner) this.#recordTaken(frame, value, departure, site);
  }

  /** A function of a transport returns what it has taken, as `dequeue` does. */
  passUp({ transit: { envelope }, result }: Frame, caller: Frame): void {
    if (!envelope?.isRemoved || envelope.receiver || envelope === caller.transit.envelope) return;
    const history = this.#parts.histories.of(envelope.value);
    if (caller.owner !== undefined && history?.wasTaken === false && history.isKnownTo(caller.owner)) return;
    if (result !== envelope.value && !(isData(result) && contains(envelope.value, result, 1))) return;
    this.#open(caller, result, envelope.departure, caller.callSite);
    this.#returned = result;
  }

  /** A variable or a parameter has got a value. `isAwaited`: it comes from a promise. `list`: what its loop goes through. */
  see(frame: Frame, value: unknown, site: number, isAwaited = false, list?: Operand): void {
    const history = this.#parts.histories.of(value);
    if (list !== undefined) this.#noteOfPeer(frame, value, list);
    if (history === undefined) return this.#noteFound(frame, value, list);
    if (list !== undefined && history.needsArray) forget(frame, value);
    const { owner, transit } = frame;
    const placed = history.needsArray && list !== undefined ? history.placedIn(arrayOfLoop(frame, site, list)) : undefined;
    if (owner !== undefined) {
      const departure = history.departureTo(owner, !isAwaited || history.isKnownTo(owner));
      if (departure === undefined || departure.from === outside) return list && this.#noteOfDriver(frame, value);
      this.#open(frame, value, placed ?? (history.isShared && !isAwaited ? unknownDeparture : departure), site);
    } else if (placed !== undefined)
      frame.transit = { ...transit, envelope: { value, departure: placed, isRemoved: false, placedAt: site } };
    else if (transit.envelope?.placedAt && transit.envelope.value === value) return;
    else if (history.wasQueued && (!transit.envelope?.isRemoved || (transit.envelope.receiver && transit.envelope.value !== value))) {
      const departure = frame.base?.passed === value ? undefined : history.departureTo(undefined, false);
      if (departure !== undefined) frame.transit = { ...transit, envelope: { value, departure, isRemoved: false } };
    }
  }

  /** The array in which a pass of this loop has found an object says nothing about later calls. */
  endPass(frame: Frame, site: number, isLast: boolean): void {
    if (isLast) frame.loops?.delete(site);
    if (frame.transit.envelope?.placedAt === site) frame.transit = { ...frame.transit, envelope: undefined };
  }

  #place(value: object, queue: Operand, departure: Departure, isGiven: boolean): void {
    const history = this.#parts.histories.of(value);
    if (history === undefined || (this.#parts.copies.usesLegacySenderRules() && !history.isShared)) return;
    const array = evaluate(queue);
    if (isGiven || isData(array)) history.place(array, value, departure);
  }

  /** A node has found the object of a driver in an array. That is no message, but the object is no news to it afterwards. */
  #noteOfDriver({ owner }: Frame, value: unknown): void {
    const history = this.#parts.histories.of(value);
    if (owner !== undefined && history !== undefined && history.drivenAt >= 0 && !history.isKnownTo(owner)) history.noteReceipt(owner, 0);
  }

  /** What a node finds in an array of its own, and no node has put there, may be in those of other nodes too. */
  #noteFound({ owner }: Frame, value: unknown, array: Operand | undefined): void {
    if (
      owner !== undefined &&
      array !== undefined &&
      this.#parts.owners.ownerOf(array[0]) === owner &&
      isData(value) &&
      !this.#parts.owners.instanceOf(value)
    )
      this.#parts.histories.open(value).drivenAt = 0;
  }

  #noteOfPeer({ owner }: Frame, value: unknown, array: Operand): void {
    const holder = owner && this.#parts.owners.ownerOf(array[0]);
    if (holder !== undefined && holder !== owner && isData(value) && !this.#holders.has(value)) this.#holders.set(value, holder);
  }

  /** If no push has put an object into the array of its holder, the node that passes it on would look like the source of that copy too. */
  #noteCopy(value: object, { from }: Departure): void {
    if ((this.#holders.get(value) ?? from) === from) return;
    const history = this.#parts.histories.open(value);
    if (!history.wasQueued && history.drivenAt < 0) history.drivenAt = 0;
  }

  #open(frame: Frame, value: unknown, departure: Departure, site: number): void {
    const { owner: to } = frame;
    this.#parts.replies.carried = undefined;
    if (to === undefined) frame.transit = { ...frame.transit, envelope: { value, departure, isRemoved: true } };
    if (to === undefined || departure.from === to) return;
    if (isData(value)) this.#parts.histories.open(value).wasTaken = true;
    frame.scheduled = undefined;
    this.#recordTaken(frame, value, departure, site);
  }

  #recordTaken(frame: Frame, value: unknown, departure: Departure, site: number): void {
    const { deliveries, callNames } = this.#parts;
    const [to, values] = [frame.owner!, [value]];
    let name = callNames.ofContent(noFacts, values);
    if (name === '')
      someField(value, (part) => {
        name = isData(part) ? callNames.ofContent(noFacts, [part]) : '';
        return name !== '';
      });
    // A stream calls a function with its next chunk as soon as that node has finished the one before.
    const fallback = (isBytes(value) && site === frame.site && frame.facts.name) || 'message';
    deliveries.record({ departure, to, way: 'taken', name: name || fallback, isReply: false, site, facts: noFacts, values });
  }

  /** A transport passes on only what its node has had. Anything else has another sender. */
  #departureFor(frame: Frame, value: object, traits: number): Departure | undefined {
    if (frame.owner !== undefined) return this.departureOf(frame);
    const [history, carrier, { envelope, flow }] = [this.#parts.histories.of(value), actingNodeOf(frame), frame.transit];
    if (envelope?.placedAt && envelope.value === value && traits & queues) return this.#forward(frame, envelope);
    if (envelope?.isRemoved === true)
      return traits & queues && contains(value, envelope.value) ? this.#forward(frame, envelope) : undefined;
    if (carrier !== undefined) {
      if (flow?.isMixed && (flow.isBehind ? value !== flow.chunk : !carries(value, flow.chunk))) return undefined;
      const isOwn = history === undefined ? envelope === undefined || traits & queues : history.isKnownTo(carrier);
      if (!isOwn || envelope?.value === value) return undefined;
      const departure = history === undefined ? this.#departureOfCopy(frame, value) : this.departureOf(frame);
      return departure !== unknownDeparture || traits & queues ? departure : undefined;
    }
    const isNew = history === undefined && traits & isLiteral && frame.node === undefined && !frame.transit.fromHandle;
    const wrapsMessage = (part: unknown): boolean => this.#parts.histories.of(part)?.isOfDriver === false;
    return isNew && !someField(value, wrapsMessage) ? this.#parts.deliveries.depart(outside, frame.callSite) : undefined;
  }

  /** A transport moves what it has found into another array. */
  #forward(frame: Frame, envelope: Envelope): Departure {
    envelope.route ??= routeOf(frame);
    return mayBeOutdated(envelope, frame, [envelope.value], this.#parts) ? unknownDeparture : envelope.departure;
  }

  #departureOfCopy(frame: Frame, copy: unknown): Departure | undefined {
    const isProven = frame.owner !== undefined || this.#parts.copies.originOf(frame, [copy]) === 'carrier';
    return isProven ? this.departureOf(frame) : unknownDeparture;
  }

  #passText(frame: Frame, text: string): void {
    const { envelope } = frame.transit;
    const departure = envelope?.isRemoved === true ? envelope.departure : this.#departureOfCopy(frame, text);
    if (departure !== undefined) this.#parts.histories.open(text).add(departure, true, true);
  }

  /** What a node returns keeps an earlier departure of that node, such as the line that has put it into an outbox. */
  #passContents(whole: object, departure: Departure, isGiven: boolean, depth: number, isQueued = false): void {
    const { histories, owners } = this.#parts;
    someField(whole, (part) => {
      if (!isData(part) || owners.instanceOf(part)) return false;
      const history = histories.open(part);
      if (isQueued) this.#noteCopy(part, departure);
      if (isGiven || history.departureTo(undefined, false)?.from !== departure.from) history.add(departure, false, isGiven);
      if (depth > 1) this.#passContents(part, departure, isGiven, depth - 1);
      return false;
    });
  }
}

/** The object has come out of an array again, so the envelope of its earlier copy says nothing about it. */
function forget(frame: Frame, value: unknown): void {
  if (isData(value) && frame.transit.envelope?.value === value) frame.transit = { ...frame.transit, envelope: undefined };
}

/** A loop goes on with its first array, also if its body assigns another one to the variable. */
function arrayOfLoop(frame: Frame, site: number, list: Operand): number {
  const array = idOfArray(evaluate(list));
  frame.loops ??= new Map();
  if (!frame.loops.has(site)) frame.loops.set(site, array);
  return frame.loops.get(site) === array ? array : unreadArray;
}
