// Decides whether the call of a node's function is a message, and records it.

import { functionTraits, rebuiltParameter } from '../../../model/source/instanceProbes.ts';
import { hasFieldsOf, isJsonText } from './contents.ts';
import { findSender, hasCopy, isOwnMessage, someIn, unknownSender } from './findSender.ts';
import { type Frame, noFacts, routeOf, type Sender } from './frame.ts';
import { outside, unknownDeparture, unknownNode } from './instance.ts';
import type { MessageFlow } from './messageFlow.ts';
import type { InstanceParts } from './parts.ts';
import { replyName } from './replies.ts';

const { hasEffects, isAsync, isCallback, isGenerator, keepsArguments } = functionTraits;

export class Arrivals {
  readonly #parts: InstanceParts;
  readonly #messageFlow: MessageFlow;
  /** How many frames on the stack have a `look`. */
  looks = 0;

  constructor(parts: InstanceParts, messageFlow: MessageFlow) {
    this.#parts = parts;
    this.#messageFlow = messageFlow;
  }

  /** `frame` is code of a node, and its caller is not code of the same node. `outer`: the call that has created the function. */
  arrive(frame: Frame, outer: Frame | null, given: unknown[]): void {
    const [caller, to] = [frame.caller!, frame.owner!];
    if (frame.has(isGenerator)) return;
    const values = restoreArguments(frame, given);
    for (let at = 0; at < given.length; at++) if (this.#parts.replies.deliver(to, values[at], frame.site, outer === null)) return;
    let sender = findSender(caller, to, values, this.#parts);
    if (sender === undefined) return;
    if (sender.from === to && sender.way !== 'queued' && this.#isReleased(frame, values)) sender = unknownSender;
    if (sender.from === to) return this.#arriveFromItself(frame, sender, values);
    if (sender.from === outside && sender.departure === undefined && caller.isFlushing && values[0] !== undefined) sender = unknownSender;
    // A transport can show one message to several functions of its receiver. Only a second call of the same one is a duplicate.
    const { value, departure, receiver, isRemoved } = caller.transit.envelope ?? {};
    const isOfEnvelope = departure === sender.departure || (sender === unknownSender && someIn(value, values));
    if (isOfEnvelope && receiver?.owner === to && receiver.site !== frame.site) return;
    const name = this.#parts.callNames.ofContent(frame.facts, values);
    const isCopyOfDriver = sender.from === outside && sender.departure === undefined && hasCopy(values, this.#parts);
    if (isCopyOfDriver && (name !== '' || this.#parts.copies.isKept(values))) sender = unknownSender;
    // The entry that was just taken from a queue may have been decoded and taken apart.
    if (sender.from === outside && name !== '' && isRemoved && !receiver && departure!.from !== outside) sender = unknownSender;
    if (sender.from === outside && name === '' && (frame.facts.name === '' || caller.callSite === 0)) return;
    const handled = caller.base?.handling;
    const isReply = frame.has(isCallback) && outer?.isSetup === false && frame.facts.name === '' && handled?.from === to;
    if (isReply) this.#record(frame, sender, values, name || replyName(handled), true);
    else if (frame.has(hasEffects | isAsync) || ((name !== '' || sender.way === 'queued') && !this.#isCheck(frame, sender, values)))
      this.#record(frame, sender, values, name, false);
    else {
      frame.look = { sender, values, name };
      this.looks++;
    }
  }

  /** A listener outside of the nodes takes part if a named message reaches it asynchronously, and ends there. */
  arriveOutside(frame: Frame, given: unknown[]): boolean {
    const { departure } = frame.transit;
    if (frame.base !== undefined || departure === undefined || !frame.has(keepsArguments) || !frame.has(hasEffects)) return false;
    const values = restoreArguments(frame, given);
    const name = this.#parts.callNames.ofContent(noFacts, values);
    const sender = name === '' ? undefined : findSender(frame.caller!, outside, values, this.#parts);
    if (sender === undefined || sender.from === outside) return false;
    this.#record(frame, sender, values, name, false);
    return true;
  }

  /** The running code has an effect, so the calls that have led to it were no mere looks. */
  noteEffect(frame: Frame | undefined): void {
    let at = frame;
    while (this.looks > 0 && at !== undefined && at.look === undefined) at = at.caller;
    const look = at?.look;
    if (look === undefined) return;
    at!.look = undefined;
    this.looks--;
    this.#record(at!, look.sender, look.values, look.name, false);
  }

  /** Whether a driver asks a node about an object that it has already, as in `assert(node.has(entry))`. */
  #isCheck({ caller, owner }: Frame, sender: Sender, values: readonly unknown[]): boolean {
    if (caller!.node !== undefined || !caller!.usesResult) return false;
    const { isRemoved, departure, route } = caller!.transit.envelope ?? {};
    if (isRemoved && departure === sender.departure && (route === undefined || route === routeOf(caller!))) return false;
    return this.#parts.histories.of(values[0])?.isKnownTo(owner!) === true;
  }

  /** The call of a node can make its transport deliver what that has kept for this node. */
  #isReleased({ caller, facts, owner }: Frame, values: readonly unknown[]): boolean {
    if (facts.name === '') return false;
    const { copies, callNames, histories } = this.#parts;
    const history = histories.of(values[0]);
    if (history?.isKnownTo(owner!)) return false;
    const origin = copies.originOf(caller!, values);
    if (origin === 'carrier') return false;
    return (
      callNames.ofContent(facts, values) !== '' ||
      (origin === 'kept' && (history !== undefined || hasCopy(values, this.#parts) || isJsonText(values[0])))
    );
  }

  /** See analysis/nodes/shownDeliveries.ts for which of these are messages. */
  #arriveFromItself(frame: Frame, sender: Sender, values: readonly unknown[]): void {
    const { caller, site, facts } = frame;
    const { envelope } = caller!.transit;
    if (envelope !== undefined && envelope.departure === sender.departure && frame.has(hasEffects)) envelope.route ??= routeOf(caller!);
    if (sender.from === unknownNode || !isOwnMessage(caller!, sender, values, this.#parts)) return;
    const name = this.#parts.callNames.ofContent(facts, values);
    if (name === '' && (facts.name === '' || !frame.has(hasEffects | isAsync))) return;
    const { from: to, way, departure = this.#messageFlow.departureOf(caller!)! } = sender;
    this.#parts.deliveries.record({ departure, to, way, name: name || facts.name, isReply: false, site, facts, values });
  }

  #record(frame: Frame, sender: Sender, values: readonly unknown[], ownName: string, isReply: boolean): void {
    const { caller, site, facts, owner: to = outside } = frame;
    const { deliveries, replies } = this.#parts;
    this.noteEffect(caller);
    const { sendCall, envelope } = caller!.transit;
    if (sendCall?.isKept) sendCall.departure ??= this.#messageFlow.departureOf(caller!);
    const isDriven = sender.from === outside && (ownName === '' || sender.departure === undefined);
    const departure = isDriven ? unknownDeparture : (sender.departure ?? this.#messageFlow.departureOf(caller!)!);
    const name = ownName || facts.name || 'message';
    // An object without a known sender may be that of the driver too.
    const drivenAt = sender.from === outside || (sender.from === unknownNode && caller!.node === undefined) ? caller!.callSite : undefined;
    deliveries.record({ departure, to, way: isDriven ? 'driven' : sender.way, name, isReply, site, facts, values, drivenAt });
    if (envelope?.departure === departure) {
      envelope.receiver = frame;
      envelope.route ??= routeOf(caller!);
    }
    replies.carried = undefined;
    if (!isDriven && !isReply) frame.handling = frame.request = { from: sender.from, to, name, site };
  }
}

/** An arrow function can't read an argument that it destructures or ignores, but the probe of the call has seen it. */
export function restoreArguments({ facts: { parameters, traits }, caller }: Frame, values: unknown[]): readonly unknown[] {
  const { passed, passedBefore } = caller!;
  if (passed === undefined) return values;
  for (let at = 0; at < values.length; at++) {
    if (parameters[at] !== rebuiltParameter) continue;
    if (hasFieldsOf(passed, values[at])) values[at] = passed;
    else if (caller!.owner && passedBefore && hasFieldsOf(passedBefore, values[at])) values[at] = passedBefore;
  }
  return parameters.length === 0 && traits & isCallback ? [passed] : values;
}
