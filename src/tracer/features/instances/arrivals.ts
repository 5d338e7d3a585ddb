// Decides whether the call of a node's function is a message, and records it.

import { functionTraits, rebuiltParameter } from '../../../model/source/instanceProbes.ts';
import { contains, hasFieldsOf, includes, isData, someIn, someValue } from './contents.ts';
import { findSender, noSender, unknownSender } from './findSender.ts';
import { type Arrival, type Frame, isOfHarness, routeOf } from './frame.ts';
import { outside, unknownDeparture, unknownNode } from './instance.ts';
import { departureOf } from './messageFlow.ts';
import type { InstanceParts } from './parts.ts';
import { deliverReplies, replyName } from './replies.ts';
import { historyOf } from './sendHistory.ts';

const { hasEffects, isAsync, isCallback, isGenerator } = functionTraits;

/** `frame` is code of a node, and its caller is not code of the same node. `outer`: the call that has created the function. */
export function arrive(frame: Frame, outer: Frame | null, given: unknown[], parts: InstanceParts): void {
  const caller = frame.caller!;
  const to = frame.owner!;
  if (frame.has(isGenerator)) return;
  const values = restoreArguments(frame, given);
  for (let at = 0; at < given.length; at++) if (deliverReplies(to, values[at], frame.site, parts, outer === null)) return;
  const name = parts.callNames.ofContent(frame.facts, values);
  const sender = findSender({ caller, to, callee: frame.facts.name, values, name }, parts);
  const arrival = { sender, values, name };
  // A mailbox wakes its node through an anonymous function without arguments, which then takes the message.
  if (sender === noSender || (sender === unknownSender && values.length === 0 && frame.facts.name === '')) return;
  if (sender.from === to) return arriveFromItself(frame, arrival, parts);
  // A transport can show one message to several functions of its receiver. Only a second call of the same one is a duplicate.
  const { envelope } = caller.transit;
  const isShownAgain = envelope?.receiver?.owner === to && envelope.receiver.site !== frame.site;
  if (isShownAgain && (envelope.departure === sender.departure || (sender === unknownSender && someIn(envelope.value, values)))) return;
  if (sender.from === outside && name === '' && (frame.facts.name === '' || caller.callSite === 0)) return;
  const handled = caller.base?.handling;
  if (frame.has(isCallback) && outer?.isSetup === false && frame.facts.name === '' && handled?.from === to)
    record(frame, { ...arrival, name: name || replyName(handled) }, parts, true);
  else if (
    frame.has(hasEffects | isAsync) ||
    isTold(frame, values) ||
    ((name !== '' || sender.way === 'queued') && !isCheck(frame, values))
  )
    record(frame, arrival, parts);
  else {
    frame.look = arrival;
    parts.looks++;
  }
}

/** The running code has an effect, so the calls that have led to it were no mere looks. */
export function noteEffect(frame: Frame | undefined, parts: InstanceParts): void {
  let at = frame;
  while (parts.looks > 0 && at !== undefined && at.look === undefined) at = at.caller;
  const look = at?.look;
  if (look === undefined) return;
  at!.look = undefined;
  parts.looks--;
  record(at!, look, parts);
}

/** A look is made for its result. A call without arguments can be implicit, as that of `toString` is, so its use is not known. */
function isTold({ caller }: Frame, values: readonly unknown[]): boolean {
  return values.length > 0 && !caller!.usesResult;
}

/** Whether a harness asks a node about an object that it has already, as in `assert(node.has(entry))`. */
function isCheck({ caller, owner }: Frame, values: readonly unknown[]): boolean {
  return caller!.node === undefined && caller!.usesResult && historyOf(values[0])?.isKnownTo(owner!) === true;
}

/** Only what a node has given to its transport comes back as a message. See analysis/nodes/shownDeliveries.ts for which are shown. */
function arriveFromItself(frame: Frame, { sender, values, name }: Arrival, parts: InstanceParts): void {
  const [{ caller, site, facts }, { from: to, way }, { envelope, send }] = [frame, sender, frame.caller!.transit];
  if (envelope !== undefined && envelope.departure === sender.departure && frame.has(hasEffects)) envelope.route ??= routeOf(caller!);
  const isOwn =
    way === 'queued'
      ? envelope?.isRemoved && !envelope.receiver && !someValue(values, (value) => value !== undefined && !contains(envelope.value, value))
      : someValue(values, (value) => isData(value) && includes(send?.values ?? [], value) && historyOf(value)?.isNewTo(to, 1) !== false);
  if (!isOwn || to === unknownNode || (name === '' && (facts.name === '' || !frame.has(hasEffects | isAsync)))) return;
  const departure = sender.departure ?? departureOf(caller!, parts)!;
  parts.deliveries.record({ departure, to, way, name: name || facts.name, isReply: false, site, facts, values });
}

function record(frame: Frame, { sender, values, name: ownName }: Arrival, parts: InstanceParts, isReply = false): void {
  const { caller, site, facts, owner } = frame;
  const to = owner!;
  noteEffect(caller, parts);
  const { send, envelope } = caller!.transit;
  if (send?.isKept) send.departure ??= departureOf(caller!, parts);
  const isDriven = sender.from === outside && (ownName === '' || sender.departure === undefined);
  const departure = isDriven ? unknownDeparture : (sender.departure ?? departureOf(caller!, parts)!);
  const name = ownName || facts.name || 'message';
  // An object without a known sender may be that of the harness too.
  const isShared = sender.from === outside || (sender.from === unknownNode && (caller!.node === undefined || isOfHarness(caller!.transit)));
  parts.deliveries.record({ departure, to, way: isDriven ? 'driven' : sender.way, name, isReply, site, facts, values, isShared });
  if (envelope?.departure === departure) {
    envelope.receiver = frame;
    envelope.route ??= routeOf(caller!);
  }
  parts.replies = undefined;
  if (!isDriven && !isReply) frame.handling = frame.request = { from: sender.from, to, name, site };
}

/** An arrow function can't read an argument that it destructures or ignores, but the probe of the call has seen it. */
export function restoreArguments({ facts: { parameters, traits }, caller }: Frame, values: unknown[]): readonly unknown[] {
  const { args } = caller!;
  for (let at = 0; at < values.length; at++)
    for (let each = 0; parameters[at] === rebuiltParameter && each < args.length; each++)
      if (isData(args[each]) && hasFieldsOf(args[each] as object, values[at])) values[at] = args[each];
  return parameters.length === 0 && traits & isCallback && isData(args[0]) ? [args[0]] : values;
}
