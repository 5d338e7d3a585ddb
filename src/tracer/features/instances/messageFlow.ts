// Follows values into calls and mailboxes, and out of them again.

import { callTraits, functionTraits } from '../../../model/source/instanceProbes.ts';
import { dataProperty } from '../../base/properties.ts';
import { evaluate, type Operand, peek } from '../sharedState/operands.ts';
import { contains, isBytes, isData, someField, someValue } from './contents.ts';
import { isOutdated } from './findSender.ts';
import { actingNodeOf, type Envelope, type Frame, noFacts, routeOf } from './frame.ts';
import { type Departure, outside, unknownDeparture } from './instance.ts';
import type { InstanceParts } from './parts.ts';
import { enqueueText, historyOf, idOfMailbox, openHistory, takeText, unreadMailbox } from './sendHistory.ts';

const { queues, keeps, isOwnMethod, isLiteral, readsThis } = callTraits;

/** The moment for what the running code passes on; undefined if it works for no node, or for one that is not certain. */
export function departureOf({ base, transit }: Frame, { deliveries }: InstanceParts): Departure | undefined {
  if (base === undefined) return transit.departure;
  return base.scheduled ?? transit.send?.departure ?? deliveries.depart(base.owner!, base.callSite);
}

/** The value is an argument of the frame's next call. `queue`: the array that gets it. */
export function pass(frame: Frame, traits: number, value: unknown, queue: Operand | undefined, parts: InstanceParts): void {
  const isGiven = !(traits & keeps && frame.owner);
  frame.returned = undefined;
  if (traits & readsThis && value !== frame.owner?.key) frame.scheduled = undefined;
  if (typeof value === 'string') {
    frame.passedText = value;
    const { envelope } = frame.transit;
    const departure = traits & queues && isGiven && (envelope?.isRemoved ? envelope.departure : departureOfCopy(frame, value, parts));
    if (departure) enqueueText(value, departure);
  }
  if (typeof value === 'function') noteCallback(frame, value, parts);
  if (!isData(value) || parts.owners.instanceOf(value)) return;
  frame.passedBefore = frame.passed;
  frame.passed = value;
  if (traits & isLiteral) noteLiteral(frame, value);
  if (traits & isOwnMethod && !(traits & queues) && frame.owner) return;
  const departure = frame.owner === undefined ? departureInTransport(frame, value, traits, parts) : departureOf(frame, parts);
  const history = departure === undefined ? historyOf(value) : openHistory(value);
  if (traits & queues) history?.enqueue(queue && evaluate(queue), value, departure, isGiven);
  if (departure === undefined) return;
  history!.isOriginal ||= frame.owner !== undefined;
  history!.isOfCallback ||= value === frame.literal && isBehavior(frame, parts);
  if (traits & queues) passContents(value, departure, isGiven, 1, parts);
  else history!.add(departure, isGiven);
}

/** No probe sees which function runs, so one that the driver passes is known by its name. */
function noteCallback({ node, transit }: Frame, callback: object, { callbacks }: InstanceParts): void {
  const name = node === undefined || transit.given !== undefined ? peek(callback, 'name') : '';
  if (typeof name === 'string' && name !== '') callbacks[name] = true;
}

/** Whether a callback of the driver answers something that a node has given it. One that gets nothing only learns that it may go on. */
function isBehavior({ transit: { given }, site }: Frame, { drivers }: InstanceParts): boolean {
  return given !== undefined && !drivers[site] && someValue(given, (value) => value !== undefined && value !== null);
}

/** For `queue.push(...list)`. Each value is seen as in a loop. What a transport moves to a node keeps its sender. */
export function passAll(frame: Frame, traits: number, list: Operand, queue: Operand, parts: InstanceParts): void {
  if (parts.copies.usesLegacySenderRules()) return;
  const isToNode = frame.owner === undefined && parts.owners.ownerOf(evaluate(queue.slice(0, -1))) !== undefined;
  someField(frame.spread, (value) => {
    if (!isData(value)) return false;
    const moved = isToNode ? historyOf(value)?.sentTo(idOfMailbox(frame.spread)) : undefined;
    see(frame, value, frame.callSite, parts, list);
    if (moved === undefined) pass(frame, traits, value, queue, parts);
    else openHistory(value).enqueue(evaluate(queue), value, moved, true);
    return false;
  });
  endPass(frame, frame.callSite, true);
}

/** A variable gets a new object. That of a driver must not look like the copy of a message. */
export function create(frame: Frame, value: unknown, parts: InstanceParts): void {
  noteLiteral(frame, value);
  if (frame.node === undefined) pass(frame, isLiteral, value, undefined, parts);
}

/** A node returns a value to other code, which may deliver it or its parts. */
export function passResult({ owner, site, result }: Frame, parts: InstanceParts): void {
  if (isData(result) && !parts.owners.instanceOf(result)) passContents([result], parts.deliveries.depart(owner!, site), false, 3, parts);
}

/** The value was removed from an array. */
export function take(frame: Frame, value: unknown, site: number, queue: Operand, parts: InstanceParts): void {
  if (value === frame.returned) return;
  const { owner } = frame;
  const history = historyOf(value);
  const isToItself = owner !== undefined && !frame.isSetup && history?.isPosted && history.isOnlyFrom(owner) && !history.isShared;
  const departure = typeof value === 'string' ? takeText(value, owner) : history?.take(idOfMailbox(evaluate(queue)), owner);
  if (departure === undefined) noteFound(frame, value, queue, parts);
  if (departure === undefined) return forget(frame, value);
  open(frame, value, departure, site, parts);
  if (isToItself && departure.from === owner) recordTaken(frame, value, departure, site, parts);
}

/** A function of a transport returns what it has taken, as `dequeue` does. */
export function passUp({ transit: { envelope }, result }: Frame, caller: Frame, parts: InstanceParts): void {
  if (!envelope?.isRemoved || envelope.receiver || envelope === caller.transit.envelope) return;
  const history = historyOf(envelope.value);
  if (caller.owner !== undefined && history?.wasTaken === false && history.isKnownTo(caller.owner)) return;
  if (result !== envelope.value && !(isData(result) && contains(envelope.value, result, 1))) return;
  open(caller, result, envelope.departure, caller.callSite, parts);
  caller.returned = result;
}

/** A variable or a parameter has got a value. `list`: what its loop goes through. `isAwaited`: it comes from a promise. */
export function see(frame: Frame, value: unknown, site: number, parts: InstanceParts, list?: Operand, isAwaited = false): void {
  const { owner } = frame;
  const history = historyOf(value);
  const news = owner && history?.departureTo(owner, !isAwaited || history.isKnownTo(owner));
  if (history === undefined || (owner && (news === undefined || news.from === outside))) return noteFound(frame, value, list, parts);
  const needsMailbox = list !== undefined && history.needsMailbox;
  const mailbox = needsMailbox ? mailboxOfLoop(frame, site, list) : unreadMailbox;
  const sent = mailbox === unreadMailbox ? undefined : history.sentTo(mailbox);
  if (news !== undefined) return open(frame, value, sent ?? (history.isShared && !isAwaited ? unknownDeparture : news), site, parts);
  if (needsMailbox) forget(frame, value);
  const { envelope } = frame.transit;
  if (sent !== undefined) return setEnvelope(frame, { value, departure: sent, isRemoved: false, seenAt: site, isInPlace: true });
  const isOpen = envelope?.value === value ? envelope?.isRemoved || envelope?.isInPlace : envelope?.isRemoved && !envelope.receiver;
  const departure = !history.wasQueued || isOpen || frame.base?.passed === value ? undefined : history.departureTo(undefined, false);
  if (departure !== undefined) setEnvelope(frame, { value, departure, isRemoved: false, seenAt: site });
}

/** The entry that a pass of this loop has found says nothing about later calls. */
export function endPass(frame: Frame, site: number, isLast: boolean): void {
  if (isLast) frame.loops?.delete(site);
  if (frame.transit.envelope?.seenAt === site) setEnvelope(frame, undefined);
}

/** A node has found something in an array that is no message. If no push has put it there, it may be in those of other nodes too. */
function noteFound({ owner }: Frame, value: unknown, array: Operand | undefined, { owners }: InstanceParts): void {
  if (owner === undefined || array === undefined || !isData(value)) return;
  const history = historyOf(value);
  if (history === undefined && owners.ownerOf(array[0]) && !owners.instanceOf(value)) openHistory(value).drivenAt = 0;
  else if (history !== undefined && history.drivenAt >= 0 && !history.isKnownTo(owner)) history.noteReceipt(owner, 0);
}

function open(frame: Frame, value: unknown, departure: Departure, site: number, parts: InstanceParts): void {
  parts.replies.carried = undefined;
  if (frame.owner === undefined) return setEnvelope(frame, { value, departure, isRemoved: true });
  if (departure.from === frame.owner) return;
  if (isData(value)) openHistory(value).wasTaken = true;
  frame.scheduled = undefined;
  recordTaken(frame, value, departure, site, parts);
}

function recordTaken(frame: Frame, value: unknown, departure: Departure, site: number, { deliveries, callNames }: InstanceParts): void {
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
function departureInTransport(frame: Frame, value: object, traits: number, parts: InstanceParts): Departure | undefined {
  const { envelope, fromHandle, send } = frame.transit;
  const history = historyOf(value);
  const acting = actingNodeOf(frame);
  if (envelope?.isRemoved || (envelope?.isInPlace && envelope.value === value)) {
    if (!(traits & queues) || !contains(value, envelope.value)) return undefined;
    envelope.route ??= routeOf(frame);
    return isOutdated(envelope, frame, [envelope.value]) ? unknownDeparture : envelope.departure;
  }
  if (acting === undefined) {
    const isNew = history === undefined && traits & isLiteral && frame.node === undefined && !fromHandle;
    return isNew && !someField(value, (part) => historyOf(part)?.isOnlyFrom(outside) === false)
      ? parts.deliveries.depart(outside, frame.callSite)
      : undefined;
  }
  if (history !== undefined) return history.isKnownTo(acting) && envelope?.value !== value ? departureOf(frame, parts) : undefined;
  // A helper collects what it builds for its node, and the handler that an actor of a package calls builds that actor's messages.
  const isForNode = traits & queues && traits & keeps ? frame.base !== undefined : frame.base?.has(functionTraits.isOfPackage);
  const isOfOther = (part: unknown): boolean => !parts.owners.ownerOf(part) && historyOf(part)?.isKnownTo(acting) === false;
  if (isForNode && value === frame.literal && !envelope && send?.hasDecoded === false && !someField(value, isOfOther)) send.proven = value;
  if (traits & queues) return departureOfCopy(frame, value, parts);
  return envelope === undefined && parts.copies.isProven(frame, [value]) ? departureOf(frame, parts) : undefined;
}

function departureOfCopy(frame: Frame, copy: unknown, parts: InstanceParts): Departure | undefined {
  return frame.owner !== undefined || parts.copies.isProven(frame, [copy]) ? departureOf(frame, parts) : unknownDeparture;
}

/** What a node returns keeps an earlier departure of that node, such as the line that has put it into an outbox. */
function passContents(whole: object, departure: Departure, isGiven: boolean, depth: number, parts: InstanceParts): void {
  someField(whole, (part) => {
    if (!isData(part) || parts.owners.instanceOf(part)) return false;
    const history = openHistory(part);
    if (isGiven || history.departureTo(undefined, false)?.from !== departure.from) history.add(departure, isGiven);
    if (depth > 1) passContents(part, departure, isGiven, depth - 1, parts);
    return false;
  });
}

/** What a callback builds departs now, and not when that was scheduled. */
function noteLiteral(frame: Frame, value: unknown): void {
  frame.literal = value;
  frame.scheduled = undefined;
}

function setEnvelope(frame: Frame, envelope: Envelope | undefined): void {
  frame.transit = { ...frame.transit, envelope };
}

/** The object has come out of an array again, so the envelope of its earlier copy says nothing about it. */
function forget(frame: Frame, value: unknown): void {
  if (isData(value) && frame.transit.envelope?.value === value) setEnvelope(frame, undefined);
}

/** A loop goes on with its first array, also if its body assigns another one to the variable. */
function mailboxOfLoop(frame: Frame, site: number, list: Operand): number {
  const mailbox = idOfMailbox(evaluate(list));
  frame.loops ??= new Map();
  if (!frame.loops.has(site)) frame.loops.set(site, { mailbox, passes: 0 });
  return frame.loops.get(site)!.mailbox === mailbox ? mailbox : unreadMailbox;
}

/** The queued entry that a pass of `for (const { to, message } of list)` has taken apart. No variable has it. */
export function entryOfLoop(frame: Frame, site: number, list: Operand): unknown {
  const isReadable = mailboxOfLoop(frame, site, list) !== unreadMailbox;
  const at = frame.loops!.get(site)!.passes++;
  const entry = isReadable ? dataProperty(evaluate(list), at) : undefined;
  return historyOf(entry)?.wasQueued ? entry : undefined;
}
