// Follows values into mailboxes and transports, and out of them again.

import { callTraits, functionTraits } from '../../../model/source/instanceProbes.ts';
import { dataProperty } from '../../base/properties.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import { contains, holds, includes, isBytes, isData, isList, someField } from './contents.ts';
import { isContent, isProven, keep } from './copies.ts';
import { isOutdated } from './findSender.ts';
import { type Envelope, type Frame, noFacts, routeOf } from './frame.ts';
import { type Departure, outside, unknownDeparture } from './instance.ts';
import type { InstanceParts } from './parts.ts';
import { historyOf, historyOfEntry, isOfOther, openHistory, somePart } from './sendHistory.ts';

const { queues, keeps, isDropped, keepsNothing } = callTraits;

/** The moment for what the running code passes on; undefined if it works for no node, or for one that is not certain. */
export function departureOf({ base, transit }: Frame, { deliveries }: InstanceParts): Departure | undefined {
  if (base === undefined) return transit.departure;
  return base.scheduled ?? transit.send?.departure ?? deliveries.depart(base.owner!, base.callSite);
}

/** Tags an object that was built outside of nodes, so that it is not taken for the copy of a message. */
export function noteLiteral(frame: Frame, value: unknown, { deliveries }: InstanceParts): void {
  const { send, envelope, fromHandle } = frame.transit;
  // What a callback builds departs now, and not when that was scheduled.
  frame.scheduled = undefined;
  frame.built = value;
  if (send !== undefined && !envelope && !someField(value, (part) => isOfOther(part, send.from))) send.built = value;
  if (frame.node !== undefined || fromHandle || envelope?.isRemoved || !isData(value)) return;
  if (someField(value, (part) => historyOf(part)?.departure !== undefined)) return;
  Object.assign(openHistory(value), { written: deliveries.depart(outside, frame.callSite), isShared: true });
}

/** The frame is about to push the value into the array. */
export function enqueue(frame: Frame, value: unknown, queue: Operand, parts: InstanceParts): void {
  const isGiven = !(frame.callTraits & keeps && frame.owner);
  if (isData(value) ? parts.owners.instanceOf(value) : typeof value !== 'string' || !isGiven) return;
  // Storing a payload is so common that it gets no record. It has no known sender from there.
  if (!isGiven && historyOf(value)?.isPayload) return void historyOf(value)!.leave(unknownDeparture, false, true);
  const departure = findDeparture(frame, value, parts) ?? (frame.transit.send && unknownDeparture);
  const history = historyOfEntry(value, departure !== undefined);
  const ofHarness = (history?.departure === undefined && history?.written) || unknownDeparture;
  history?.enqueue(evaluate(queue), value, departure ?? ofHarness, departure ? isGiven : history.isPosted);
  if (departure !== undefined) leaveFields(value, departure, isGiven, parts);
}

/** The frame's call is over, or has reached a function with these values. What has not arrived there is left in code without probes. */
export function settle(frame: Frame, parts: InstanceParts, values?: readonly unknown[]): void {
  if (!frame.isLending) return;
  frame.isLending = false;
  const { args, callTraits: traits, owner, transit } = frame;
  let isKept = (traits & queues) !== 0;
  for (let at = 0; at < args.length && !(traits & queues); at++) {
    const isLeft = !holds(values, args[at]) && isContent(args[at], parts);
    if (isLeft) handOver(frame, args[at], !(traits & keeps && owner), parts);
    // A text that gets a result is presumed to be a key.
    isKept ||= isLeft || (values === undefined && (traits & isDropped) !== 0 && typeof args[at] === 'string');
  }
  if (isKept && transit.send !== undefined) keep(transit.send, frame.callSite, parts);
}

/** Whether the frame's call can keep its arguments for a node. A constructor only registers its node. */
export function canLend({ callTraits: traits, owner, base, transit }: Frame): boolean {
  return !(traits & keepsNothing) && !base?.isSetup && (owner === undefined ? transit.send !== undefined : !(traits & queues));
}

/** The value stays where no probe follows it. */
export function handOver(frame: Frame, value: unknown, isGiven: boolean, parts: InstanceParts): void {
  const departure = isData(value) && isContent(value, parts) && findDeparture(frame, value, parts);
  if (!departure) return;
  openHistory(value).leave(departure, isGiven, false);
  const passed = frame.transit.send?.values ?? [];
  somePart(value, (part) => includes(passed, part) && isContent(part, parts) && openHistory(part).leave(departure, isGiven, false));
}

/**
 * A node returns a value to other code. An array is its outbox, and so is what it has taken from one. The harness can carry a new object,
 * as in `b.receive(a.send())`. Anything else only answers.
 */
export function passResult(frame: Frame, parts: InstanceParts): void {
  const { owner, site, result } = frame;
  const history = historyOf(result);
  if (frame.caller!.node === undefined && isData(result) && !isList(result) && isContent(result, parts) && isNewResult(frame))
    return openHistory(result).leave(parts.deliveries.depart(owner!, site), true, false);
  if (history?.wasRemoved === false) history.isShared = true;
  if (!isList(result)) return;
  someField(result, (entry) => {
    if (!isData(entry) || parts.owners.ownerOf(entry) || historyOf(entry) !== undefined) return;
    const departure = parts.deliveries.depart(owner!, site);
    openHistory(entry).enqueue(result, entry, departure, false);
    leaveFields(entry, departure, false, parts);
  });
}

function isNewResult(frame: Frame): boolean {
  const { owner, result, built } = frame;
  if (frame.has(functionTraits.builds) || result === built) return true;
  return historyOf(result) === undefined && !holds([owner!.self?.deref()], result);
}

/** The value was removed from an array. */
export function take(frame: Frame, value: unknown, site: number, queue: Operand, parts: InstanceParts): void {
  if (value === frame.returned) return;
  const { owner } = frame;
  const history = historyOfEntry(value, false);
  const entry = history?.take(value, evaluate(queue));
  const isNews = isData(value) && history?.wasQueued && (owner === undefined || (history.isPosted && !history.isKnownTo(owner)));
  const departure = entry?.departure ?? (isNews ? history.soleDeparture : undefined);
  if (departure === undefined) return noteFound(frame, value);
  parts.replies = undefined;
  if (owner === undefined) setEnvelope(frame, { value, departure, isRemoved: true, isInPlace: entry !== undefined });
  else if (departure.from !== owner || (entry?.isGiven && !frame.isSetup && history!.isNewTo(owner, 1)))
    recordTaken(frame, value, departure, site, parts);
}

/** A function of a transport returns what it has taken, as `dequeue` does. */
export function passUp({ transit: { envelope }, result }: Frame, caller: Frame, parts: InstanceParts): void {
  if (!envelope?.isRemoved || envelope.receiver || envelope === caller.transit.envelope) return;
  if (result !== envelope.value && !(isData(result) && contains(envelope.value, result, 1))) return;
  const { owner } = caller;
  caller.returned = result;
  if (owner === undefined) setEnvelope(caller, { ...envelope, value: result });
  else if (envelope.departure.from !== owner && (envelope.isInPlace || !historyOf(envelope.value)?.isKnownTo(owner)))
    recordTaken(caller, result, envelope.departure, caller.callSite, parts);
}

/** A variable or a parameter has got a value. `array`: what its loop goes through. `isAwaited`: it comes from a promise. */
export function see(frame: Frame, value: unknown, site: number, parts: InstanceParts, array?: unknown, isAwaited = false): void {
  const isMessage =
    frame.owner === undefined ? seeOutsideNodes(frame, value, site, array) : seeInNode(frame, value, site, parts, array, isAwaited);
  if (!isMessage && array !== undefined) noteFound(frame, value);
}

/** A node receives a message by looking at it, as in `for (const message of this.inbox)`. Returns whether it has. */
function seeInNode(frame: Frame, value: unknown, site: number, parts: InstanceParts, array: unknown, isAwaited: boolean): boolean {
  const node = frame.owner!;
  const history = historyOf(value);
  if (history === undefined) return false;
  const isOnItsWay = history.isPosted || isAwaited;
  if (!isOnItsWay) return false;
  const entry = array === undefined ? undefined : history.entryIn(array);
  const departure = entry?.departure ?? (isAwaited ? history.departure : history.soleDeparture);
  if (departure === undefined) return false;
  const isNew = entry === undefined ? !history.isKnownTo(node) : entry.isGiven && history.isNewTo(node, entry.id);
  const isFromOtherNode = departure.from !== node && departure.from !== outside;
  if (!isNew || !isFromOtherNode) return false;
  recordTaken(frame, value, departure, site, parts);
  return true;
}

/** Other code may go on to deliver a queued value, so the frame keeps it as its envelope. Returns whether it is such a value. */
function seeOutsideNodes(frame: Frame, value: unknown, site: number, array: unknown): boolean {
  const history = historyOf(value);
  if (!history?.wasQueued) return false;
  const entry = array === undefined ? undefined : history.entryIn(array);
  const departure = entry?.departure ?? history.soleDeparture;
  if (departure === undefined) return false;
  const isInPlace = entry !== undefined;
  if (!isInPlace && departure === unknownDeparture) return false;
  if (isInPlace || !isCarried(frame, value)) setEnvelope(frame, { value, departure, isRemoved: false, isInPlace, seenAt: site });
  return true;
}

/** Whether the frame has the value already, in its envelope or from the node for which it works. */
function isCarried({ transit }: Frame, value: unknown): boolean {
  return isOpen(transit.envelope, value) || holds(transit.send?.values, value);
}

/** A pass of a loop starts, or a variable is declared. `isPattern`: the loop takes its entries apart, so no variable has them. */
export function seeAll(frame: Frame, site: number, values: unknown[], parts: InstanceParts, list?: Operand, isPattern?: boolean): void {
  // The entry that the previous pass has found says nothing about later calls.
  if (frame.transit.envelope?.seenAt === site) setEnvelope(frame, undefined);
  let { loop } = frame;
  while (loop !== undefined && loop.site !== site) loop = loop.outer;
  if (list === undefined) frame.loop = loop === undefined ? frame.loop : loop.outer;
  else frame.loop = loop ??= { site, array: evaluate(list), passes: 0, outer: frame.loop };
  const entry = isPattern ? dataProperty(loop!.array, loop!.passes++) : undefined;
  if (historyOf(entry)?.wasQueued) see(frame, entry, site, parts, loop!.array);
  else for (let at = 0; at < values.length; at++) see(frame, values[at], site, parts, loop && (loop.array ?? null));
}

/** A transport passes on what it has taken, or what its node has passed to it. */
function findDeparture(frame: Frame, value: unknown, parts: InstanceParts): Departure | undefined {
  const { envelope } = frame.transit;
  if (frame.owner !== undefined) return departureOf(frame, parts);
  if (envelope?.isRemoved || (envelope?.isInPlace && envelope.value === value)) {
    if (typeof value !== 'string' && !contains(value, envelope.value)) return undefined;
    envelope.route ??= routeOf(frame);
    return isOutdated(envelope, frame, [envelope.value]) ? unknownDeparture : envelope.departure;
  }
  return isProven(frame, [value], parts) ? departureOf(frame, parts) : undefined;
}

/** The message in an envelope keeps its sender if the envelope is taken apart without a probe. */
function leaveFields(envelope: unknown, departure: Departure, isGiven: boolean, { owners }: InstanceParts): void {
  if (isData(envelope)) somePart(envelope, (part) => void (!owners.instanceOf(part) && openHistory(part).leave(departure, isGiven, true)));
}

/** An array has a value that is no message. If no push has put it there, it may be in the arrays of other nodes too. */
function noteFound(frame: Frame, value: unknown): void {
  const { owner, transit } = frame;
  if (!isData(value)) return;
  // The envelope of an earlier copy says nothing about this one.
  if (owner === undefined) return transit.envelope?.value === value ? setEnvelope(frame, undefined) : undefined;
  const history = historyOf(value) ?? Object.assign(openHistory(value), { isShared: true });
  if (history.isShared && !history.isKnownTo(owner)) history.noteReceipt(owner, 0);
}

function recordTaken(frame: Frame, value: unknown, departure: Departure, site: number, parts: InstanceParts): void {
  const [to, values] = [frame.owner!, [value]];
  frame.scheduled = parts.replies = undefined;
  // A stream calls a function with its next chunk as soon as that node has finished the one before.
  const name = parts.callNames.ofEntry(value) || (isBytes(value) && site === frame.site && frame.facts.name) || 'message';
  parts.deliveries.record({ departure, to, way: 'taken', name, isReply: false, site, facts: noFacts, values });
}

/** Whether the envelope says more about the value than its identity does. */
function isOpen(envelope: Envelope | undefined, value: unknown): boolean | undefined {
  return envelope?.value === value ? envelope?.isRemoved || envelope?.isInPlace : envelope?.isRemoved && !envelope.receiver;
}

function setEnvelope(frame: Frame, envelope: Envelope | undefined): void {
  frame.transit = { ...frame.transit, envelope };
}
