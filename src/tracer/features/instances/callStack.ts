// Keeps the stack of the user's calls, so that it is known at each moment for which node the thread runs.

import { anyName, callTraits, type FunctionFacts, functionTraits } from '../../../model/source/instanceProbes.ts';
import { util } from '../../base/nodeUtil.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import { arrive, noteEffect, restoreArguments } from './arrivals.ts';
import { completeConstruction, findOwner, noteBehaviors } from './construction.ts';
import { holds, isData } from './contents.ts';
import { anySite, keep } from './copies.ts';
import { actingNodeOf, Frame, noFacts, noTransit, type Request } from './frame.ts';
import type { Instance } from './instance.ts';
import { canLend, departureOf, enqueue, leave, noteLiteral, passResult, passUp, see, settle } from './messageFlow.ts';
import type { InstanceParts } from './parts.ts';
import { openHistory } from './sendHistory.ts';

const { hasEffects, assigns, isAsync, isCallback, hasThunks, builds, stores, decodes, isOfPackage, isConstructor } = functionTraits;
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
    if (frame.caller!.isLending) settle(frame.caller!, this.parts, restoreArguments(frame, values));
    if (owner === undefined) this.#enterTransport(frame, outer, values);
    else this.#enterNode(frame, owner, outer, values);
  }

  leave(frame: Frame): void {
    // An `await` that throws has no probe for its resumption.
    const caller = frame.caller ?? this.top;
    const { owner, result, request } = frame;
    settle(frame, this.parts);
    this.top = caller;
    if (frame.createsNode) completeConstruction(frame, this.parts);
    else if (request !== undefined && result !== undefined) this.#reply(frame, request, caller);
    if (frame.look !== undefined) this.parts.looks--;
    if (owner === undefined) this.#leaveTransport(frame, caller);
    if (caller.owner !== undefined && caller.owner !== owner && result !== undefined && !frame.has(isAsync)) {
      if (this.parts.replies.carried !== undefined && caller.usesResult) this.parts.replies.deliver(caller.owner, result, caller.callSite);
      if (owner !== undefined && frame.look !== undefined) this.#noteLook(caller.owner, result);
    } else if (
      owner !== undefined &&
      caller.owner === undefined &&
      caller.base?.owner !== owner &&
      (caller.usesResult || frame.has(isAsync))
    )
      passResult(frame, this.parts);
    frame.release();
  }

  /** The value is an argument of the next call of the running function. The last one has a `callee`, and that of `push` a `queue`. */
  call(site: number, traits: number, value: unknown, callee?: string, queue?: Operand): void {
    const { top: frame, parts } = this;
    settle(frame, parts);
    frame.callSite = site;
    frame.callTraits = traits;
    frame.stream = frame.returned = undefined;
    if (frame.owner !== undefined) parts.replies.carried = undefined;
    if (traits & callTraits.isLiteral) noteLiteral(frame, value, parts);
    if (traits & callTraits.readsThis && value !== frame.owner?.key) frame.scheduled = undefined;
    // Other code can read a field of the node, and pass it on.
    if (traits & callTraits.readsThis && queue === undefined && frame.owner && isData(value)) openHistory(value).isShared = true;
    frame.noteArgument(value, callee);
    if (queue !== undefined && !(traits & callTraits.isDropped)) noteEffect(frame, parts);
    if (queue !== undefined) enqueue(frame, value, evaluate(queue), parts);
    frame.isLending = callee !== undefined && canLend(frame);
  }

  suspend(frame: Frame): void {
    const { caller, owner, base } = frame;
    if (caller === undefined) return;
    this.top = caller;
    if (frame.createsNode) completeConstruction(frame, this.parts);
    settle(frame, this.parts);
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
      this.parts.deliveries.noteReceipt(owner, values, caller.node === undefined);
      noteBehaviors(values, this.parts);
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
    const caller = frame.caller!;
    const isLater = outer !== null && outer.caller === undefined;
    if (isLater && values.length === 0 && outer.transit.departure !== undefined && this.#isRunByOtherCode(frame, outer)) {
      // A simulator, a queue or a fake timer runs the rest of the call that has created this function.
      frame.transit = outer.transit;
      frame.node = outer.node;
      frame.base = undefined;
    } else if (frame.node !== undefined && frame.transit.role !== 'callback' && !this.#isChosenByNode(frame, outer))
      frame.transit = {
        ...frame.transit,
        role: this.parts.behaviors[frame.site] || this.parts.behaviors[caller.site] ? 'behavior' : 'callback',
      };
    frame.isInCallback = frame.transit.role === 'callback';
    const from = actingNodeOf(frame);
    if (from !== undefined && frame.transit.send?.from !== from) {
      const send = {
        from,
        values: caller.owner ? caller.args : values,
        entry: frame.site,
        isToCallback: frame.isInCallback,
        isKept: false,
        hasDecoded: false,
      };
      frame.transit = frame.transit === noTransit ? { send } : { ...frame.transit, send };
    }
    const { send } = frame.transit;
    if (send !== undefined) send.hasDecoded ||= frame.has(decodes);
    if (send !== undefined && frame.has(stores) && !frame.base?.isSetup) {
      for (let at = 0; at < values.length; at++) if (holds(send.values, values[at], 0)) leave(frame, values[at], true, this.parts);
      keep(send, anySite, this.parts);
    }
    for (let at = 0; at < values.length; at++) see(frame, values[at], frame.site, this.parts);
  }

  /** Whether the node's work has called the function by its name, or has created it. Any other one may be the driver's, and merely react. */
  #isChosenByNode(frame: Frame, outer: Frame | null): boolean {
    if (frame.has(isOfPackage | isConstructor) || (outer !== null && outer.node === frame.node && !outer.isInCallback)) return true;
    const { callee } = frame.caller!;
    return !frame.has(isCallback) && callee !== '' && (callee === anyName || callee === frame.facts.name);
  }

  /** Otherwise, its own timer or promise runs the function, and knows better for whom. */
  #isRunByOtherCode({ transit, caller }: Frame, outer: Frame): boolean {
    if (transit.scheduledAt === undefined) return true;
    const { send } = outer.transit;
    return caller!.site !== 0 && send?.isKept === true && send !== transit.send;
  }

  #leaveTransport(frame: Frame, caller: Frame): void {
    if (frame.has(builds) && frame.node !== undefined && frame.result !== undefined) noteLiteral(frame, frame.result, this.parts);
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
