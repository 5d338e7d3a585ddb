// Keeps the stack of the user's calls, so that it is known at each moment for which node the thread runs.

import { callTraits, type FunctionFacts, functionTraits } from '../../../model/source/instanceProbes.ts';
import { util } from '../../base/nodeUtil.ts';
import type { Operand } from '../sharedState/operands.ts';
import { arrive, arriveOutside, noteEffect, restoreArguments } from './arrivals.ts';
import { completeConstruction, findOwner } from './construction.ts';
import { isData } from './contents.ts';
import { Frame, noFacts, noTransit, type Request } from './frame.ts';
import type { Instance } from './instance.ts';
import { departureOf, pass, passResult, passUp, see } from './messageFlow.ts';
import type { InstanceParts } from './parts.ts';

const { hasEffects, assigns, isAsync, isCallback, hasThunks, builds } = functionTraits;
const { isPromise } = util.types;

export class CallStack {
  top: Frame = new Frame(0, noFacts, undefined);
  readonly parts: InstanceParts;
  /** A node answers a request with a promise. */
  onPromisedReply: (promise: object, request: Request) => void = () => {};
  /** The code of a node that exists already is entered or resumed. */
  onRun: (node: Instance) => void = () => {};

  constructor(parts: InstanceParts) {
    this.parts = parts;
  }

  push(site: number, facts: FunctionFacts): Frame {
    this.top = new Frame(site, facts, this.top);
    return this.top;
  }

  /** `outer`: the call that has created the function. `target`: `new.target`. */
  enter(frame: Frame, outer: Frame | null, self: unknown, values: unknown[], target: object | undefined): void {
    const owner = findOwner(frame, self, target, this.parts) ?? outer?.owner;
    if (frame.caller!.lent !== undefined) this.parts.copies.settle(frame.caller!, restoreArguments(frame, values));
    if (owner === undefined) this.#enterTransport(frame, outer, values);
    else this.#enterNode(frame, owner, outer, values);
  }

  leave(frame: Frame): void {
    // An `await` that throws has no probe for its resumption.
    const caller = frame.caller ?? this.top;
    const { owner, result, request } = frame;
    this.top = caller;
    if (frame.createsNode) completeConstruction(frame, this.parts);
    else if (request !== undefined && result !== undefined) this.#reply(frame, request, caller);
    if (frame.look !== undefined) this.parts.looks--;
    if (owner === undefined) this.#leaveTransport(frame, caller);
    if (caller.owner !== undefined && caller.owner !== owner && result !== undefined && !frame.has(isAsync)) {
      if (this.parts.replies.carried !== undefined && caller.usesResult) this.parts.replies.deliver(caller.owner, result, caller.callSite);
      if (owner !== undefined && frame.look !== undefined) this.#noteLook(caller.owner, result);
    } else if (owner !== undefined && caller.owner === undefined && caller.base?.owner !== owner && caller.usesResult)
      passResult(frame, this.parts);
    frame.release();
  }

  /** The value is an argument of the next call of the running function. */
  call(site: number, traits: number, value: unknown, queue?: Operand): void {
    const frame = this.top;
    if (frame.callSite !== site) {
      this.parts.copies.settle(frame);
      frame.passed = frame.passedBefore = frame.passedText = undefined;
    }
    frame.callSite = site;
    frame.stream = undefined;
    frame.callTraits = traits;
    if (frame.owner !== undefined) this.parts.replies.carried = undefined;
    if (traits & callTraits.queues && !(traits & callTraits.isDropped)) noteEffect(frame, this.parts);
    pass(frame, traits, value, queue, this.parts);
    this.parts.copies.lend(frame, traits, value);
  }

  suspend(frame: Frame): void {
    const { caller, owner, base } = frame;
    if (caller === undefined) return;
    this.top = caller;
    if (frame.createsNode) completeConstruction(frame, this.parts);
    this.parts.copies.settle(frame);
    if (owner === undefined && base !== undefined) frame.transit = { ...frame.transit, departure: departureOf(frame, this.parts) };
    if (owner !== undefined) this.parts.replies.carried = undefined;
    frame.release();
  }

  resume(frame: Frame, value: unknown, site: number): void {
    if (frame.caller !== undefined) return;
    frame.caller = this.top;
    this.top = frame;
    const { replies } = this.parts;
    if (frame.owner !== undefined) {
      frame.base = frame;
      this.parts.deliveries.onActive?.(frame.owner);
      this.onRun(frame.owner);
    }
    if (frame.owner === undefined || !replies.deliver(frame.owner, value, site)) see(frame, value, site, this.parts, undefined, true);
  }

  #enterNode(frame: Frame, owner: Instance, outer: Frame | null, values: unknown[]): void {
    const caller = frame.caller!;
    const isOwnCall = caller.owner === owner;
    if (!isOwnCall) this.parts.deliveries.onActive?.(owner);
    frame.owner = frame.node = owner;
    frame.base = frame;
    frame.transit = noTransit;
    frame.isSetup = frame.createsNode || (isOwnCall && caller.isSetup);
    frame.handling = outer?.handling ?? (isOwnCall ? caller.handling : undefined);
    if (frame.createsNode) {
      this.parts.nodeNames.readArguments(owner, frame.facts, values);
      this.parts.deliveries.noteReceipt(owner, values, caller.node === undefined ? 0 : undefined);
    } else if (isOwnCall) {
      if (frame.has(hasEffects)) {
        noteEffect(caller, this.parts);
        caller.scheduled = undefined;
      }
      for (let at = 0; at < values.length; at++) see(frame, values[at], frame.site, this.parts);
    } else {
      const { departure, fromHandle } = caller.transit;
      fromHandle?.(owner);
      this.onRun(owner);
      const isCourier = caller.site === 0 && values.length === 0 && frame.has(isCallback) && !frame.has(assigns);
      if (isCourier && departure?.from === owner) frame.scheduled = departure;
      arrive(frame, outer, values, this.parts);
    }
  }

  #enterTransport(frame: Frame, outer: Frame | null, values: unknown[]): void {
    const isLater = outer !== null && outer.caller === undefined;
    if (isLater && values.length === 0 && outer.transit.departure !== undefined && this.#isRunByOtherCode(frame, outer)) {
      // A simulator, a queue or a fake timer runs the rest of the call that has created this function.
      frame.transit = outer.transit;
      frame.node = outer.node;
      frame.base = undefined;
    } else if (frame.node !== undefined && this.#isDriversCallback(frame, outer)) {
      const takesPart = arriveOutside(frame, values, this.parts);
      frame.transit = takesPart ? noTransit : { ...frame.transit, given: givenTo(frame, values) };
      if (takesPart) frame.node = undefined;
    }
    frame.isInDriversCallback = frame.transit.given !== undefined;
    this.parts.copies.enter(frame, frame.caller!.owner === undefined ? values : restoreArguments(frame, values));
    for (let at = 0; at < values.length; at++) see(frame, values[at], frame.site, this.parts);
  }

  /** A driver that goes on in such a callback gives further ones to the nodes, and may give them the function that has called them. */
  #isDriversCallback(frame: Frame, outer: Frame | null): boolean {
    const isCalledByNode = frame.caller!.owner !== undefined;
    const { drivers, callbacks } = this.parts;
    if (!frame.has(isCallback)) return isCalledByNode && (drivers[frame.site] ?? callbacks[frame.facts.name]) === true;
    return outer?.node === undefined || (isCalledByNode && outer.isInDriversCallback);
  }

  /** Otherwise, its own timer or promise runs the function, and knows better for whom. */
  #isRunByOtherCode({ transit, caller }: Frame, outer: Frame): boolean {
    if (transit.scheduledAt === undefined) return true;
    const { send } = outer.transit;
    return caller!.site !== 0 && send?.isKept === true && send !== transit.send && !this.parts.copies.usesLegacySenderRules();
  }

  #leaveTransport(frame: Frame, caller: Frame): void {
    this.parts.copies.settle(frame);
    if (frame.has(builds) && frame.transit.envelope === undefined) caller.literal = frame.result;
    if (frame.result !== undefined && !frame.has(isAsync)) passUp(frame, caller, this.parts);
    if (!frame.has(hasThunks) || frame.base?.isSetup === true) frame.transit = noTransit;
    else if (frame.base !== undefined) frame.transit = { ...frame.transit, departure: departureOf(frame, this.parts) };
  }

  #reply(frame: Frame, request: Request, caller: Frame): void {
    const { result } = frame;
    const { replies, owners } = this.parts;
    if (isData(result) && isPromise(result)) this.onPromisedReply(result, request);
    else if ((frame.has(isAsync) || caller.usesResult) && owners.instanceOf(result) !== request.to)
      replies.carried = [replies.create(request, result)];
  }

  /** What a node has read from a peer does not arrive later as a message. A part of the peer stays one. */
  #noteLook(reader: Instance, result: unknown): void {
    if (isData(result) && this.parts.owners.ownerOf(result) === undefined) this.parts.deliveries.noteReceipt(reader, [result]);
  }
}

/** A behavior that a node calls as its method answers a message even if it has no parameter for it. */
function givenTo(frame: Frame, values: unknown[]): readonly unknown[] {
  const { isOwnMethod, emits } = callTraits;
  return (frame.caller!.callTraits & (isOwnMethod | emits)) === isOwnMethod ? restoreArguments(frame, values) : values;
}
