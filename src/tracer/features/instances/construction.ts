// Finds the node whose own code a call is, and creates one for a new instance or for a call of a chosen function.

import { runtimeGlobal } from '../../../model/contract/launch.ts';
import { since } from '../../../model/schedule/instanceRules.ts';
import { callTraits, functionTraits } from '../../../model/source/instanceProbes.ts';
import { getOwnPropertyDescriptor, getPrototypeOf, isProxy } from '../../base/intrinsics.ts';
import { isData } from './contents.ts';
import type { Frame } from './frame.ts';
import type { Instance } from './instance.ts';
import type { InstanceParts } from './parts.ts';

const entryProbe = `${runtimeGlobal}.n.e(`;
// Captured at startup, because the tracer's own version hides the probes.
const textOf: (value: unknown) => string = Function.prototype.call.bind(Function.prototype.toString);

/** `target` is `new.target`. The result is undefined if only the code around the function can tell. */
export function findOwner(frame: Frame, self: unknown, target: object | undefined, parts: InstanceParts): Instance | undefined {
  const { owners } = parts;
  const caller = frame.caller!;
  const known = owners.ownerOf(self);
  // The `this` of a listener is whoever emits the event.
  if (known !== undefined && caller.owner === known && caller.callTraits & callTraits.keepsNothing && frame.has(functionTraits.isPlain))
    return undefined;
  const isFactory = frame.has(functionTraits.isChosen) && target === undefined && !owners.instanceOf(self);
  if (known !== undefined && !isFactory) {
    frame.createsNode = target !== undefined && caller.owner !== known;
    return known;
  }
  const prototype = target === undefined ? isData(self) && !isProxy(self) && getPrototypeOf(self) : prototypeOf(target);
  const className = owners.classOf(prototype);
  if (className === '' && isFactory) owners.noteMatch(frame.facts.name);
  // A base class runs its constructor, and may call methods, before the derived one knows its object.
  const isContinued = caller.constructs !== undefined && prototypeOf(caller.constructs) === prototype;
  let owner = isContinued ? caller.owner : target && (caller.owner ?? nodeUnderConstruction(caller));
  if (!isContinued && (className !== '' || isFactory)) {
    owner = owners.create(className || frame.facts.name);
    frame.createsNode = target !== undefined || isFactory;
    if (frame.createsNode) owner.creator = creatorOf(caller);
  }
  if (self === null) frame.constructs = target;
  else if (owner !== undefined && (className !== '' || !isFactory)) owners.bind(self, owner);
  if (isContinued && self !== null) caller.constructs = undefined;
  return owner;
}

/** The call that creates a node has returned or is suspended. */
export function completeConstruction({ owner, result, site }: Frame, { owners, deliveries }: InstanceParts): void {
  // A constructor that is called without `new` may only call itself again.
  if ((owners.instanceOf(result) ?? owner) !== owner) return;
  if (isData(result)) owners.represent(result, owner!);
  deliveries.nameOf(owner!, site);
}

/** No probe sees which function runs, so one among the arguments is known by the site in the text of its first probe. */
export function startConstruction(frame: Frame, values: readonly unknown[], parts: InstanceParts): void {
  const { owner, facts, caller } = frame;
  parts.nodeNames.readArguments(owner!, facts, values);
  parts.deliveries.noteReceipt(owner!, values, caller!.node === undefined);
  // A class of the user has its own methods, so the functions that it gets are hooks, such as `onDone`.
  if (frame.has(functionTraits.isConstructor) && !frame.has(functionTraits.isOfPackage) && parts.rules() >= since.provenSenders) return;
  for (let at = 0; at < values.length; at++) {
    const text = typeof values[at] === 'function' ? textOf(values[at]) : '';
    const start = text.indexOf(entryProbe);
    if (start >= 0) parts.behaviors[Number.parseInt(text.slice(start + entryProbe.length), 10)] = true;
  }
}

/** What a helper constructs during the construction of a node is a part of that node. */
function nodeUnderConstruction({ base }: Frame): Instance | undefined {
  return base?.isSetup ? base.owner : undefined;
}

/** A chosen function that is called without `new` may only pass the call on, and is then no node. */
function creatorOf({ base }: Frame): Instance | undefined {
  return base?.createsNode && base.owner!.self === undefined && base.has(functionTraits.isChosen) ? base.owner!.creator : base?.owner;
}

function prototypeOf(target: object): unknown {
  return isProxy(target) ? undefined : getOwnPropertyDescriptor(target, 'prototype')?.value;
}
