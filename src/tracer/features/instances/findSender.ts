// Decides who has sent the values with which other code calls a node. docs/reference/instances.md has the same list of rules.

import { functionTraits } from '../../../model/source/instanceProbes.ts';
import { contains, includes, isBytes, isData, isJsonText, someValue } from './contents.ts';
import { fingerprintOf } from './fingerprints.ts';
import { actingNodeOf, type Envelope, type Frame, routeOf, type Sender } from './frame.ts';
import { type Departure, type Instance, outside, unknownDeparture, unknownNode } from './instance.ts';
import type { InstanceParts } from './parts.ts';
import { historyOf } from './sendHistory.ts';

export interface Call {
  readonly caller: Frame;
  readonly to: Instance;
  /** The name of the function. */
  readonly callee: string;
  readonly values: readonly unknown[];
  /** The name in the values; empty if they have none. */
  readonly name: string;
}

const queued = (departure: Departure): Sender => ({ from: departure.from, way: 'queued', departure });
export const unknownSender: Sender = queued(unknownDeparture);
/** For a call that is no message. */
export const noSender: Sender = { from: unknownNode, way: 'call', departure: undefined };
const driver: Sender = { from: outside, way: 'call', departure: undefined };

export function findSender(call: Call, parts: InstanceParts): Sender {
  return (
    byDirectCall(call, parts) ??
    byMailbox(call, parts) ??
    bySameObject(call, parts) ??
    byDriver(call, parts) ??
    byOwnWork(call, parts) ??
    byContext(call, parts) ??
    unknownSender
  );
}

/** The node whose own code makes the call, unless that releases a chunk of another one. */
function byDirectCall(call: Call, parts: InstanceParts): Sender | undefined {
  const { caller, values } = call;
  if (caller.owner === undefined) return undefined;
  return isBytes(values[0]) && historyOf(values[0])?.isKnownTo(caller.owner) === false ? undefined : byContext(call, parts);
}

/** The node that has queued the entry which the caller has taken or looked at. */
function byMailbox(call: Call, parts: InstanceParts): Sender | undefined {
  const { caller, values } = call;
  const { envelope } = caller.transit;
  if (envelope === undefined || !isFromEnvelope(envelope, call, parts)) return undefined;
  return isOutdated(envelope, caller, values) && !parts.copies.usesLegacySenderRules() ? unknownSender : queued(envelope.departure);
}

/** The only node that has passed this very object on. */
function bySameObject(call: Call, parts: InstanceParts): Sender | undefined {
  const { caller, to, values } = call;
  const { fromHandle, envelope } = caller.transit;
  const acting = actingNodeOf(caller);
  // A package that calls the node may be the mailbox of an actor, whichever node has scheduled it.
  const isInside = acting === to || (caller.node === to && (caller.site !== 0 || fromHandle !== undefined));
  for (let at = 0; at < values.length; at++) {
    const history = historyOf(values[at]);
    const departure = history?.departureTo(to, isInside);
    // A node may only have listed it, or shown it to a helper, while the driver still has it.
    if (departure !== undefined && history!.drivenAt >= 0 && departure.from !== outside && isDriverCode(call, parts))
      return history!.drivenAt === caller.callSite && !history!.isPosted && !parts.copies.isKept(values) ? driver : unknownSender;
    // A loop that one node has started can deliver the same object for another.
    const isOfLoop = caller.base === undefined && envelope?.value === values[at] && history?.isQueued;
    if (acting !== undefined && acting !== to && history?.isKnownTo(acting) && !isOfLoop) return undefined;
    if (departure !== undefined && (departure.from !== outside || (acting === undefined && !fromHandle))) return queued(departure);
  }
  return undefined;
}

/** Code outside of the nodes. Its callback works for the node that calls it only with a content that it gets, or builds in answer. */
function byDriver(call: Call, parts: InstanceParts): Sender | undefined {
  const isOnItsOwn = isNotGiven(call, parts);
  if (isFromNoNode(call, isOnItsOwn, parts)) return driver;
  const isBuilt = someValue(call.values, (value) => historyOf(value)?.isOfCallback);
  const isPlain = call.caller.transit.given !== undefined && call.to !== actingNodeOf(call.caller) && !someValue(call.values, isContent);
  return (isOnItsOwn || isPlain) && !isBuilt && !parts.copies.usesLegacySenderRules() ? unknownSender : undefined;
}

/** Whether the values can't be what a node has sent. */
function isFromNoNode(call: Call, isOnItsOwn: boolean, parts: InstanceParts): boolean {
  const { caller, to, values, name } = call;
  const { envelope, fromHandle } = caller.transit;
  const isAside = envelope?.isRemoved || isOnItsOwn;
  const hasNoNode = caller.node === undefined || (caller.node !== to && (caller.node === unknownNode || values.length === 0));
  if (isAside ? passesOwnObject(call) : actingNodeOf(caller) !== undefined || fromHandle || !hasNoNode) return false;
  // A call such as `resume()` releases what has waited in a stream.
  if (caller.stream && caller.callSite !== 0 && (caller.passed ?? caller.passedText) === undefined && values.length > 0) return false;
  // The entry that was just taken from a mailbox may have been decoded and taken apart.
  if (name !== '' && envelope?.isRemoved && !envelope.receiver && envelope.departure.from !== outside) return false;
  return !(hasCopy(values, parts) && (isAside || name !== '' || parts.copies.isKept(values)));
}

/** A node calls itself through its own timer, socket or helper. That is no message, unless a transport has kept it for that node. */
function byOwnWork({ caller, to, values, name }: Call, parts: InstanceParts): Sender | undefined {
  const { envelope, fromHandle, send } = caller.transit;
  const acting = actingNodeOf(caller);
  if (envelope?.isRemoved && hasCopy(values, parts)) return undefined;
  if (acting === undefined) {
    const isKeptCopy = caller.site !== 0 && hasCopy(values, parts) && parts.copies.isKept(values);
    return fromHandle || (caller.node === to && !isKeptCopy) ? noSender : undefined;
  }
  if (acting !== to) return undefined;
  const isBuilt = includes(values, caller.literal ?? noSender) && !send?.hasDecoded;
  if (isBuilt && caller.has(functionTraits.isOfPackage)) return noSender;
  const isOwn = isBuilt || historyOf(firstObjectOf(values))?.isKnownTo(to);
  const isReleased = !isOwn && !parts.copies.isProven(caller, values) && (name !== '' || parts.copies.isKept(values));
  return isReleased ? unknownSender : senderOfContext(caller);
}

/** The node whose call, timer or promise runs the transport, if the values are proven to be from that node. */
function byContext(call: Call, parts: InstanceParts): Sender | undefined {
  const { caller, to, values } = call;
  const { envelope } = caller.transit;
  const acting = actingNodeOf(caller);
  if (acting === undefined) return undefined;
  const isOfOther = envelope !== undefined && envelope.departure.from !== acting && envelope.departure.from !== to;
  if ((envelope?.isRemoved || (isOfOther && hasCopy(values, parts))) && !passesOwnObject(call)) return undefined;
  return parts.copies.isProven(caller, values) ? senderOfContext(caller) : undefined;
}

function senderOfContext({ base, transit }: Frame): Sender {
  const departure = base === undefined ? transit.departure : base.scheduled;
  return departure === undefined ? { from: base!.owner!, way: 'call', departure } : { from: departure.from, way: 'scheduled', departure };
}

function isDriverCode(call: Call, parts: InstanceParts): boolean {
  const { node, callSite, transit } = call.caller;
  return (node === undefined || isNotGiven(call, parts)) && (callSite !== 0 || transit.scheduledAt !== undefined);
}

/** Whether a callback of the driver passes values that are neither its arguments, nor parts, wrappers or copies of them. */
function isNotGiven({ caller, values }: Call, { owners }: InstanceParts): boolean {
  const { given } = caller.transit;
  if (given === undefined || someIn(given, values) || (includes(values, caller.literal ?? noSender) && someIn(values, given))) return false;
  const fields = fingerprintOf(given, owners);
  return !someValue(fingerprintOf(values, owners), (field) => includes(fields, field));
}

function isContent(value: unknown): boolean {
  return isData(value) || isJsonText(value);
}

function firstObjectOf(values: readonly unknown[]): unknown {
  for (let at = 0; at < values.length; at++) if (isData(values[at])) return values[at];
  return undefined;
}

function passesOwnObject({ caller, to, values }: Call): boolean {
  const acting = actingNodeOf(caller);
  return acting !== undefined && acting !== to && someValue(values, (value) => historyOf(value)?.isKnownTo(acting));
}

/** A loop can deliver one envelope to many. Another line can have the same object from a node that has got it meanwhile. */
export function isOutdated({ route, departure }: Envelope, caller: Frame, values: readonly unknown[]): boolean {
  if (route === undefined || route === routeOf(caller)) return false;
  return someValue(values, (value) => historyOf(value)?.isShared || historyOf(value)?.isOnlyFrom(departure.from) === false);
}

/** An entry that was only looked at can be anything, such as a route, so it must hold the message. */
function isFromEnvelope({ value, isRemoved, isInPlace, receiver, departure }: Envelope, call: Call, parts: InstanceParts): boolean {
  const { to, values, callee } = call;
  // An entry is for one function. A time or an id is equal to one of its fields by chance.
  if (receiver && receiver.facts.name !== callee && !someValue(values, (each) => typeof each !== 'number')) return false;
  if (isRemoved) return someIn(value, values) || (!receiver && hasCopy(values, parts));
  if (includes(values, value)) return isInPlace === true;
  if (someValue(values, (each) => isData(each) && !parts.owners.instanceOf(each) && contains(value, each))) return true;
  return values.length > 0 && departure.from !== to && !someValue(values, (each) => !contains(value, each));
}

export function someIn(whole: unknown, values: readonly unknown[]): boolean {
  return someValue(values, (value) => value !== undefined && contains(whole, value));
}

/** Whether one of the values is an object that nobody has passed on, such as the result of `JSON.parse`. */
function hasCopy(values: readonly unknown[], { owners }: InstanceParts): boolean {
  return someValue(values, (value) => isData(value) && historyOf(value) === undefined && !owners.instanceOf(value));
}
