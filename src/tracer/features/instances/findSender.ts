// Decides who has sent the values with which other code calls a node. The evidence is tried from the most to the least specific.

import { carries, contains, includes, isBytes, isData, someField } from './contents.ts';
import type { Copies } from './copies.ts';
import { actingNodeOf, type Envelope, type Frame, routeOf, type Sender } from './frame.ts';
import { type Departure, type Instance, outside, unknownDeparture, unknownNode } from './instance.ts';
import type { Owners } from './owners.ts';
import type { SendHistories } from './sendHistory.ts';

export interface Evidence {
  readonly histories: SendHistories;
  readonly owners: Owners;
  readonly copies: Copies;
}

const queued = (departure: Departure): Sender => ({ from: departure.from, way: 'queued', departure });
export const unknownSender: Sender = queued(unknownDeparture);
const driver: Sender = { from: outside, way: 'call', departure: undefined };

/** Undefined if the node calls itself, or if the event loop does. */
export function findSender(caller: Frame, to: Instance, values: readonly unknown[], evidence: Evidence): Sender | undefined {
  if (caller.owner !== undefined) return senderOfChunk(caller, to, values[0], evidence) ?? senderOfContext(caller, to, values, evidence);
  const { envelope, given, fromHandle } = caller.transit;
  if (envelope !== undefined && isFromEnvelope(envelope, to, values, evidence))
    return mayBeOutdated(envelope, caller, values, evidence) ? unknownSender : queued(envelope.departure);
  // A driver gives a node what that node has stored itself, as when it applies a log.
  if (envelope?.placedAt && caller.node === undefined && includes(values, envelope.value)) return driver;
  const carrier = actingNodeOf(caller);
  // A package that calls the node may be the mailbox of an actor, whichever node has scheduled it.
  const isInside = carrier === to || (caller.node === to && (caller.site !== 0 || fromHandle !== undefined));
  let isOfCarrier = false;
  for (let at = 0; at < values.length && !isOfCarrier; at++) {
    const history = evidence.histories.of(values[at]);
    isOfCarrier = carrier !== undefined && carrier !== to && history?.isKnownTo(carrier) === true;
    const departure = history?.departureTo(to, isInside);
    if (departure === undefined) continue;
    // A node may only have listed it, or shown it to a helper, while the driver still has it.
    const isUserCode = caller.callSite !== 0 || caller.transit.scheduledAt !== undefined;
    if (history!.drivenAt >= 0 && departure.from !== outside && caller.node === undefined && isUserCode)
      return history!.drivenAt === caller.callSite && !history!.isPosted && !evidence.copies.isKept(values) ? driver : unknownSender;
    // A loop that one node has started can deliver the same object for another.
    if (isOfCarrier && caller.base === undefined && history!.isQueued && envelope?.value === values[at]) return queued(departure);
    if (!isOfCarrier && (departure.from !== outside || (carrier === undefined && !fromHandle))) return queued(departure);
  }
  if (envelope?.isRemoved === true && !isOfCarrier) return hasCopy(values, evidence) ? unknownSender : driver;
  if (given !== undefined && !isOfCarrier && !someIn(given, values) && !hasCopy(values, evidence)) return driver;
  const rival = envelope?.departure.from;
  if (rival !== undefined && rival !== carrier && rival !== to && !isOfCarrier && hasCopy(values, evidence)) return unknownSender;
  if (carrier !== undefined) return senderOfContext(caller, to, values, evidence);
  if (fromHandle) return undefined;
  // A loop that the node has started can bring it the copy of another one's message.
  if (caller.node === to)
    return caller.site !== 0 && hasCopy(values, evidence) && evidence.copies.isKept(values) ? unknownSender : undefined;
  return caller.node !== undefined && caller.node !== unknownNode && values.length > 0 ? unknownSender : driver;
}

/** The call of one node, such as `uncork`, can make a stream deliver what another one has written. */
function senderOfChunk({ owner, isFlushing }: Frame, to: Instance, chunk: unknown, { histories }: Evidence): Sender | undefined {
  if (chunk === undefined || !(isFlushing || isBytes(chunk))) return undefined;
  const history = histories.of(chunk);
  if (history?.isKnownTo(owner!)) return undefined;
  const departure = history?.departureTo(to, !isFlushing);
  return departure !== undefined ? queued(departure) : isFlushing ? unknownSender : undefined;
}

/** Whether a transport brings a node what that node itself has given to it. Having started the transport is not enough. */
export function isOwnMessage(caller: Frame, { from, way }: Sender, values: readonly unknown[], { histories }: Evidence): boolean {
  const { envelope } = caller.transit;
  if (way === 'queued') {
    // Any other value can be the answer of the transport.
    const isForeign = (value: unknown): boolean => value !== undefined && !contains(envelope?.value, value);
    return envelope?.isRemoved === true && envelope.receiver === undefined && !someField(values, isForeign);
  }
  for (let at = 0; at < values.length; at++) if (histories.of(values[at])?.isOnlyFrom(from)) return true;
  return false;
}

/** Whether the call of a node may have released what a stream or a transport has kept of another one. */
function mayBeOfAnother(caller: Frame, values: readonly unknown[], { copies }: Evidence): boolean {
  const { transit, flow = transit.flow } = caller;
  if (flow?.isMixed && !someField(values, (value) => carries(value, flow.chunk))) return true;
  return (flow?.chunk === undefined || flow.chunk !== values[0]) && copies.originOf(caller, values) !== 'carrier';
}

function senderOfContext(caller: Frame, to: Instance, values: readonly unknown[], evidence: Evidence): Sender {
  if (actingNodeOf(caller) !== to && mayBeOfAnother(caller, values, evidence)) return unknownSender;
  const { base, transit } = caller;
  const departure = base === undefined ? transit.departure : base.scheduled;
  return departure === undefined ? { from: base!.owner!, way: 'call', departure } : { from: departure.from, way: 'scheduled', departure };
}

/** A loop can deliver one envelope to many. Another line can have the same object from a node that has got it meanwhile. */
export function mayBeOutdated(
  { route, departure }: Envelope,
  caller: Frame,
  values: readonly unknown[],
  { histories, copies }: Evidence,
): boolean {
  if (route === undefined || route === routeOf(caller) || copies.usesLegacySenderRules()) return false;
  return someField(values, (value) => histories.of(value)?.hasOtherSourceThan(departure.from) === true);
}

/** An entry that was only looked at can be anything, such as a route, so it must hold the message. */
function isFromEnvelope(envelope: Envelope, to: Instance, values: readonly unknown[], evidence: Evidence): boolean {
  const { value, isRemoved, placedAt, receiver, departure } = envelope;
  if (placedAt && departure.from !== to && includes(values, value)) return true;
  if (isRemoved) return someIn(value, values) || (!receiver && hasCopy(values, evidence));
  let held = 0;
  for (let at = 0; at < values.length; at++) {
    if (values[at] === value) return false;
    if (!contains(value, values[at])) continue;
    if (isData(values[at]) && !evidence.owners.instanceOf(values[at])) return true;
    held++;
  }
  return held > 0 && held === values.length && departure.from !== to;
}

export function someIn(whole: unknown, values: readonly unknown[]): boolean {
  for (let at = 0; at < values.length; at++) if (values[at] !== undefined && contains(whole, values[at])) return true;
  return false;
}

/** Whether one of the values is an object that nobody has passed on, such as the result of `JSON.parse`. */
export function hasCopy(values: readonly unknown[], { histories, owners }: Evidence): boolean {
  for (let at = 0; at < values.length; at++)
    if (isData(values[at]) && !owners.instanceOf(values[at]) && histories.of(values[at]) === undefined) return true;
  return false;
}
