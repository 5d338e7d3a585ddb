// Decides who has sent the values with which other code calls a node.

import { contains, includes, isData, someIn, someValue } from './contents.ts';
import { isBuilt, isKept, isProven } from './copies.ts';
import { actingNodeOf, type Envelope, type Frame, isOfHarness, routeOf, type Sender } from './frame.ts';
import { type Departure, type Instance, outside, unknownDeparture, unknownNode } from './instance.ts';
import type { InstanceParts } from './parts.ts';
import { historyOf, isOfOther } from './sendHistory.ts';

interface Call {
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
const harness: Sender = { from: outside, way: 'call', departure: undefined };

export function findSender(call: Call, parts: InstanceParts): Sender {
  return (
    byMailbox(call, parts) ?? byCall(call, parts) ?? bySameObject(call) ?? byHarness(call, parts) ?? byOwnWork(call, parts) ?? unknownSender
  );
}

/**
 * The node that has queued the entry which the caller has taken or looked at.
 *
 *     queue.push({ to: b, message });             // in a method of a
 *     const entry = queue.shift();                // later, in the harness
 *     entry.to.receive(entry.message);            // a → b
 */
function byMailbox(call: Call, parts: InstanceParts): Sender | undefined {
  const { envelope } = call.caller.transit;
  if (envelope === undefined || !holdsMessage(envelope, call, parts)) return undefined;
  return isOutdated(envelope, call.caller, call.values) ? unknownSender : queued(envelope.departure);
}

/**
 * The node whose call, timer or promise has carried the values here.
 *
 *     setTimeout(() => b.receive(message), 5);    // in a method of a: a → b
 */
function byCall({ caller, to, values }: Call, parts: InstanceParts): Sender | undefined {
  if (!isProven(caller, values, parts, to)) return undefined;
  const departure = caller.base === undefined ? caller.transit.departure : caller.base.scheduled;
  return { from: actingNodeOf(caller)!, way: departure === undefined ? 'call' : 'scheduled', departure };
}

/**
 * The only node that has left this very object in a transport. Nodes share much data, so it must be new to a node that finds it itself.
 *
 *     inFlight.set(id, message);                  // in a method of a
 *     b.receive(inFlight.get(id));                // later, in the harness: a → b
 */
function bySameObject({ caller, to, values }: Call): Sender | undefined {
  const { envelope, fromHandle } = caller.transit;
  // A package that calls the node may be the mailbox of an actor, whichever node has scheduled it.
  const isInside = actingNodeOf(caller) === to || (caller.node === to && (caller.site !== 0 || fromHandle !== undefined));
  for (let at = 0; at < values.length; at++) {
    const history = historyOf(values[at]);
    if (history?.departure === undefined || history.departure.from === to || !history.isNewTo(to)) continue;
    const isOnItsWay = history.isGiven || envelope?.value === values[at] || caller.callSite === 0;
    if (isInside ? isOfOther(values[at], to) : isOnItsWay) return queued(history.soleDeparture!);
  }
  return undefined;
}

/**
 * Code that works for no node, or reacts to one, if the values can't be what a node has sent.
 *
 *     b.receive({ type: 'start' });               // in top-level code: harness → b
 */
function byHarness(call: Call, parts: InstanceParts): Sender | undefined {
  const { caller, to, values } = call;
  if (caller.transit.fromHandle || !isCalledByHarness(call)) return undefined;
  if (mayBePassedOn(call) || mayBeReleased(call, parts)) return undefined;
  const history = historyOf(values[values.length - 1]) ?? historyOf(values[0]);
  if (!history?.written || caller.transit.role !== undefined) return harness;
  // A literal of the harness departs where it was written, the first time that the node gets it.
  return history.isKnownTo(to) ? harness : queued(history.written);
}

function isCalledByHarness({ caller, to, values }: Call): boolean {
  const isCalledByNode = caller.transit.role !== undefined;
  if (isCalledByNode) return isOfHarness(caller.transit) || caller.args.length === 0;
  if (actingNodeOf(caller) !== undefined) return false;
  if (caller.node === undefined) return true;
  if (caller.node === to) return false;
  // The work of another node has led here, but without values it has sent nothing.
  return caller.node === unknownNode || values.length === 0;
}

/** Whether the caller may have the values from a node or a stream. */
function mayBePassedOn({ caller, values }: Call): boolean {
  if (values.length === 0) return false;
  const { send, stream } = caller.transit;
  return send?.isKept || stream !== undefined || someIn(send?.values, values);
}

/**
 * Nobody, if the receiver's own timer, socket or helper calls it with nothing that another node may have sent.
 *
 *     setTimeout(this.tick.bind(this), 50);       // in a method of b: no message
 */
function byOwnWork(call: Call, parts: InstanceParts): Sender | undefined {
  const { caller, to, values } = call;
  const acting = actingNodeOf(caller);
  if (acting !== undefined) return acting === to && !mayBeReleased(call, parts) ? noSender : undefined;
  const isKeptCopy = caller.site !== 0 && hasCopy(values, parts) && isKept(values, parts);
  return caller.transit.fromHandle || (caller.node === to && !isKeptCopy) ? noSender : undefined;
}

/** Whether a stream or a transport may have kept the values, and has copied or decoded them. */
function mayBeReleased({ caller, values, name }: Call, parts: InstanceParts): boolean {
  const { envelope, send } = caller.transit;
  if (caller.stream && caller.callSite !== 0 && caller.args.length === 0 && values.length > 0) return true;
  const isTaken = envelope?.isRemoved && !envelope.receiver && envelope.departure.from !== outside;
  if (isBuilt(send, values)) return false;
  if (!hasCopy(values, parts)) return name !== '' && (isTaken || send?.hasDecoded === true);
  return name !== '' || isTaken || isKept(values, parts);
}

/** An entry that was only looked at can be anything, such as a route, so it must contain the message. */
function holdsMessage({ value, isRemoved, isInPlace, receiver, departure }: Envelope, call: Call, parts: InstanceParts): boolean {
  const { to, values, callee } = call;
  // An entry is for one function. A time or an id is equal to one of its fields by chance.
  if (receiver && receiver.facts.name !== callee && !someValue(values, (each) => typeof each !== 'number')) return false;
  if (isRemoved) return someIn(value, values) || (!receiver && hasCopy(values, parts));
  if (includes(values, value)) return isInPlace;
  if (someValue(values, (each) => isData(each) && !parts.owners.instanceOf(each) && contains(value, each))) return true;
  return values.length > 0 && departure.from !== to && !someValue(values, (each) => !contains(value, each));
}

/** A loop can deliver one envelope to many. Another line can have the same object from elsewhere. */
export function isOutdated({ route, departure }: Envelope, caller: Frame, values: readonly unknown[]): boolean {
  if (route === undefined || route === routeOf(caller)) return false;
  return someValue(values, (value) => (historyOf(value)?.soleDeparture ?? departure).from !== departure.from);
}

/** Whether one of the values is an object that nobody has had before, such as the result of `JSON.parse`. */
function hasCopy(values: readonly unknown[], { owners }: InstanceParts): boolean {
  return someValue(values, (value) => isData(value) && historyOf(value) === undefined && !owners.instanceOf(value));
}
