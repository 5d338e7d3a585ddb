// Keeps the stack of the user's calls, so that it is known at each moment for which node the thread runs.

import { since } from '../../../model/schedule/instanceRules.ts';
import { anyName, callTraits, functionTraits } from '../../../model/source/instanceProbes.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import { arrive, noteEffect, restoreArguments } from './arrivals.ts';
import { completeConstruction, findOwner, startConstruction } from './construction.ts';
import { includes, someField, someValue } from './contents.ts';
import { anySite, isContent, isProven, keep } from './copies.ts';
import { actingNodeOf, type Frame, isOfHarness, noTransit, type Transit } from './frame.ts';
import type { Instance } from './instance.ts';
import { canLend, departureOf, enqueue, handOver, noteLiteral, passResult, passUp, see, seeAll, settle } from './messageFlow.ts';
import type { InstanceParts } from './parts.ts';
import { answer, deliverReplies } from './replies.ts';
import { share } from './sendHistory.ts';

const { hasEffects, assigns, isAsync, isCallback, hasThunks, builds, stores, decodes, isOfPackage, isConstructor } = functionTraits;

export interface CallStack {
  top: Frame;
  readonly parts: InstanceParts;
  /** The code of a node that exists already is entered or resumed. */
  onRun?: (node: Instance) => void;
}

/** The function on top of the stack starts. `outer`: the call that has created it. `target`: `new.target`. */
export function enter(stack: CallStack, outer: Frame | null, self: unknown, values: unknown[], target: object | undefined): void {
  const { top: frame, parts } = stack;
  const owner = findOwner(frame, self, target, parts) ?? outer?.owner;
  if (frame.caller!.isLending) settle(frame.caller!, parts, restoreArguments(frame, values));
  if (owner === undefined) enterTransport(frame, outer, values, parts);
  else enterNode(stack, owner, outer, values);
}

export function leave(stack: CallStack, frame: Frame): void {
  // An `await` that throws has no probe for its resumption.
  const caller = frame.caller ?? stack.top;
  const { parts } = stack;
  settle(frame, parts);
  stack.top = caller;
  if (frame.createsNode) completeConstruction(frame, parts);
  if (frame.look !== undefined) parts.looks--;
  if (frame.result !== undefined) returnResult(frame, caller, parts);
  if (frame.owner === undefined && (!frame.has(hasThunks) || frame.base?.isSetup)) frame.transit = noTransit;
  else noteDeparture(frame, parts);
  frame.loop = undefined;
  frame.release();
}

/** The value is an argument of the next call of the running function. The last one has a `callee`, and that of `push` a `queue`. */
export function call(stack: CallStack, site: number, traits: number, value: unknown, callee?: string, queue?: Operand): void {
  const { top: frame, parts } = stack;
  settle(frame, parts);
  frame.noteArgument(site, traits, value, callee);
  if (frame.owner !== undefined) parts.replies = undefined;
  if (traits & callTraits.isLiteral) noteLiteral(frame, value, parts);
  if (traits & callTraits.readsThis && value !== frame.owner?.key) frame.scheduled = undefined;
  // Other code can read a field of the node, and pass it on.
  if (traits & callTraits.readsThis && queue === undefined && frame.owner) share(value);
  if (queue !== undefined) {
    if (!(traits & callTraits.isDropped)) noteEffect(frame, parts);
    enqueue(frame, value, queue, parts);
  }
  frame.isLending = callee !== undefined && canLend(frame);
}

/** The next call spreads the list. Each value of `queue.push(...list)` is seen as in a loop. */
export function spread(stack: CallStack, site: number, traits: number, list: Operand, queue: Operand | undefined): void {
  const { top, parts } = stack;
  call(stack, site, traits, evaluate(list));
  if (queue === undefined) return;
  someField(evaluate(list), (value) => {
    seeAll(top, site, [value], parts, list);
    enqueue(top, value, queue, parts);
  });
  seeAll(top, site, [], parts);
}

export function suspend(stack: CallStack, frame: Frame | undefined): void {
  if (frame?.caller === undefined) return;
  stack.top = frame.caller;
  if (frame.createsNode) completeConstruction(frame, stack.parts);
  settle(frame, stack.parts);
  noteDeparture(frame, stack.parts);
  if (frame.owner !== undefined) stack.parts.replies = undefined;
  frame.release();
}

export function resume(stack: CallStack, frame: Frame | undefined, value: unknown): void {
  if (frame === undefined || frame.caller !== undefined) return;
  const { owner, callSite } = frame;
  frame.caller = stack.top;
  frame.base = owner && frame;
  stack.top = frame;
  if (owner !== undefined) {
    stack.parts.deliveries.onActive?.(owner);
    stack.onRun?.(owner);
  }
  if (owner === undefined || !deliverReplies(owner, value, callSite, stack.parts))
    see(frame, value, callSite, stack.parts, undefined, true);
}

function enterNode({ top: frame, parts, onRun }: CallStack, owner: Instance, outer: Frame | null, values: unknown[]): void {
  const caller = frame.caller!;
  const isOwnCall = caller.owner === owner;
  if (!isOwnCall) parts.deliveries.onActive?.(owner);
  frame.owner = frame.node = owner;
  frame.base = frame;
  frame.transit = noTransit;
  frame.isSetup = frame.createsNode || (isOwnCall && caller.isSetup);
  frame.handling = outer?.handling ?? (isOwnCall ? caller.handling : undefined);
  if (frame.createsNode) startConstruction(frame, values, parts);
  else if (isOwnCall) {
    if (frame.has(hasEffects)) {
      noteEffect(caller, parts);
      caller.scheduled = undefined;
    }
    for (let at = 0; at < values.length; at++) see(frame, values[at], frame.site, parts);
  } else {
    const { departure, fromHandle } = caller.transit;
    fromHandle?.(owner);
    onRun?.(owner);
    const isCourier = caller.site === 0 && values.length === 0 && frame.has(isCallback) && !frame.has(assigns);
    if (isCourier && departure?.from === owner) frame.scheduled = departure;
    arrive(frame, outer, values, parts);
  }
}

function enterTransport(frame: Frame, outer: Frame | null, values: unknown[], parts: InstanceParts): void {
  const caller = frame.caller!;
  if (outer !== null && values.length === 0 && continuesSend(frame, outer)) {
    frame.transit = outer.transit;
    frame.node = outer.node;
    frame.base = undefined;
  } else if (frame.node !== undefined && !isOfHarness(frame.transit) && !isChosenByNode(frame, outer))
    frame.transit = { ...frame.transit, role: roleOf(frame, outer, values, parts) };
  frame.isInCallback = isOfHarness(frame.transit);
  const from = actingNodeOf(frame);
  if (from !== undefined && frame.transit.send?.from !== from) {
    const send = { from, values: caller.owner ? caller.args : values, entry: frame.site, isToCallback: frame.isInCallback };
    frame.transit = { ...frame.transit, send };
    for (let at = 0; frame.isInCallback && at < values.length; at++) if (!isProven(frame, [values[at]], parts)) share(values[at]);
  }
  const { send } = frame.transit;
  if (send !== undefined && frame.has(decodes)) send.hasDecoded = true;
  if (send !== undefined && frame.has(stores) && !frame.base?.isSetup) {
    for (let at = 0; at < values.length; at++) if (includes(send.values, values[at])) handOver(frame, values[at], true, parts);
    keep(send, anySite, parts);
  }
  for (let at = 0; at < values.length; at++) see(frame, values[at], frame.site, parts);
}

/** Whether a simulator, a queue or a fake timer runs the rest of the call that has created the function, and not that call's own timer. */
function continuesSend({ transit, caller }: Frame, outer: Frame): boolean {
  const { send, departure } = outer.transit;
  if (outer.caller !== undefined || departure === undefined) return false;
  if (transit.scheduledAt === undefined || transit.role === 'reaction') return true;
  return caller!.site !== 0 && send?.isKept === true && send !== transit.send;
}

/** Whether the node's work has called the function by its name, or has created it. Any other one may be the harness's, and merely react. */
function isChosenByNode(frame: Frame, outer: Frame | null): boolean {
  if (frame.has(isOfPackage | isConstructor) || (outer !== null && outer.node === frame.node && !outer.isInCallback)) return true;
  const { callee } = frame.caller!;
  return !frame.has(isCallback) && callee !== '' && (callee === anyName || callee === frame.facts.name);
}

function roleOf(frame: Frame, outer: Frame | null, values: readonly unknown[], parts: InstanceParts): Transit['role'] {
  const { args, site } = frame.caller!;
  // An actor calls its behavior for each message, or once as its loop.
  const mayAct = args.length > 0 || frame.has(isAsync) || parts.rules() < since.provenSenders;
  if (mayAct && (parts.behaviors[frame.site] || parts.behaviors[site])) return 'behavior';
  const takesData = someValue(values, (value) => isContent(value, parts));
  const isOfTransport = outer?.node !== undefined && !outer.isInCallback;
  return takesData || isOfTransport ? 'callback' : 'reaction';
}

/** The frame of a transport goes on later, without its node on the stack. */
function noteDeparture(frame: Frame, parts: InstanceParts): void {
  if (frame.owner === undefined && frame.base !== undefined) frame.transit = { ...frame.transit, departure: departureOf(frame, parts) };
}

function returnResult(frame: Frame, caller: Frame, parts: InstanceParts): void {
  const { owner, result, request } = frame;
  if (request !== undefined && !frame.createsNode) answer(request, result, frame.has(isAsync) || caller.usesResult, parts);
  if (owner === undefined && frame.node !== undefined && frame.has(builds)) noteLiteral(frame, result, parts);
  if (owner === undefined && !frame.has(isAsync)) passUp(frame, caller, parts);
  if (caller.owner === undefined) {
    if (owner !== undefined && caller.base?.owner !== owner && (caller.usesResult || frame.has(isAsync))) passResult(frame, parts);
  } else if (caller.owner !== owner && !frame.has(isAsync)) {
    if (caller.usesResult) deliverReplies(caller.owner, result, caller.callSite, parts);
    // What a node has read from a peer does not arrive later as a message. A part of the peer stays one.
    if (frame.look !== undefined && !parts.owners.ownerOf(result)) parts.deliveries.noteReceipt(caller.owner, [result]);
  }
}
