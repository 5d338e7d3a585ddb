// Decides whether a value that leaves a transport is from the node for which it runs, or may be a copy that it has kept of another.

import { since } from '../../../model/schedule/instanceRules.ts';
import { callTraits, functionTraits } from '../../../model/source/instanceProbes.ts';
import { hasRoom } from '../../base/refusals.ts';
import { decode, hasFieldsOf, holds, includes, isData, isJsonText, someField, someValue } from './contents.ts';
import { actingNodeOf, type Frame, type Send } from './frame.ts';
import { type Instance, unknownNode } from './instance.ts';
import type { InstanceParts } from './parts.ts';
import { historyOf, isOfOther } from './sendHistory.ts';

const maxKept = 500_000;
const maxDepth = 4;
const { imul } = Math;
const codeAt: (text: string, at: number) => number = Function.prototype.call.bind(String.prototype.charCodeAt);
export const anySite = -1;

/** By the hash of a content: who has left it in a transport, or `unknownNode` for several. A delivery leaves it, as it can be repeated. */
const keepers = new Map<number, Instance>();
/** By the entry of a transport: the call by which it keeps messages, or `anySite`. */
const keptAt: number[] = [];

export function isContent(value: unknown, { owners }: InstanceParts): boolean {
  return isData(value) ? !owners.instanceOf(value) : isJsonText(value);
}

/** Whether the values that the frame passes on are those of its acting node. `to`: their receiver, if that is known. */
export function isProven(frame: Frame, values: readonly unknown[], parts: InstanceParts, to?: Instance): boolean {
  const from = actingNodeOf(frame);
  const { send, role, stream: inherited } = frame.transit;
  const stream = frame.stream ?? inherited;
  if (from === undefined || role === 'reaction' || (role === 'behavior' && frame.args.length === 0)) return false;
  const passed = send?.values ?? frame.args;
  // It may be a part of what the node has passed, or wrap all of that. Two messages can share a part.
  const original = findContent(values, parts, (value) => (includes(values, value) ? holds(passed, value) : includes(passed, value)));
  if (original === undefined && someValue(values, (value) => isOfOther(value, from))) return false;
  if (stream === 'own') return true;
  if (role === 'callback' && !isForwarded(original ?? findSuperset(values, send!, parts), send!, parts)) return false;
  if (stream !== undefined) return original !== undefined;
  // A package that the node calls can pass on what it has kept.
  if (send === undefined)
    return original !== undefined || frame.owner === undefined || !someValue(values, (value) => isContent(value, parts));
  const isFromHelper = original === undefined && role === undefined && to !== undefined && to !== from;
  if (isFromHelper && parts.rules() >= since.provenSenders && !isRelated(send, values, to, parts)) return false;
  return isNotReleased(frame, send, original, values, parts);
}

/** Whether the values can't be what the transport has kept of another node. */
function isNotReleased(frame: Frame, send: Send, original: unknown, values: readonly unknown[], parts: InstanceParts): boolean {
  const { from, entry } = send;
  const isQueued = (frame.callTraits & callTraits.queues) !== 0;
  if (original !== undefined && (isQueued || !historyOf(original)?.isGiven || historyOf(original)!.departure!.from === from)) return true;
  // A helper collects what it builds for its node, and the behavior of an actor builds that actor's messages.
  const isOfActor = frame.transit.role === 'behavior' || frame.base?.has(functionTraits.isOfPackage);
  const isForNode = isQueued && frame.callTraits & callTraits.keeps ? frame.base : isOfActor;
  if (parts.rules() < since.queues || (isForNode && isBuilt(send, values))) return true;
  // The queue that gets the values is not where they come from.
  const mayKeep = frame.transit.envelope || (keptAt[entry] !== undefined && !(isQueued && keptAt[entry] === frame.callSite));
  if (!mayKeep && !(send.hasDecoded && send.values.length === 0) && !isKept(values, parts)) return true;
  const copy = findCopy(values, send, parts);
  if (!mayKeep || copy === undefined) return copy !== undefined;
  return hasRoom(keepers, maxKept, 'details') && (keepers.get(hashOf(copy, parts)) ?? from) === from;
}

export function isBuilt(send: Send | undefined, values: readonly unknown[]): boolean {
  return send?.built !== undefined && !send.hasDecoded && includes(values, send.built);
}

/** Whether a node has left one of the values in a transport, or an equal one. Empty objects, whose hash is 0, are equal by chance. */
export function isKept(values: readonly unknown[], parts: InstanceParts): boolean {
  const isKnown = (hash: number): boolean => hash !== 0 && keepers.has(hash);
  return keepers.size > 0 && findContent(values, parts, (value) => isKnown(hashOf(value, parts))) !== undefined;
}

/** The transport may have kept a copy of what the node has passed, by the call at this site. */
export function keep(send: Send, site: number, parts: InstanceParts): void {
  const { from, entry, isKept: isKnown } = send;
  keptAt[entry] = (keptAt[entry] ?? site) === site ? site : anySite;
  send.isKept = true;
  for (let at = 0, hashes = isKnown ? [] : hashesOf(send, parts); at < hashes.length && hasRoom(keepers, maxKept, 'details'); at++)
    keepers.set(hashes[at]!, (keepers.get(hashes[at]!) ?? from) === from ? from : unknownNode);
}

/** A callback may have its own reference to a shared object. So that must be the whole message, with a name or a helper's address. */
function isForwarded(content: unknown, { values, isToCallback }: Send, parts: InstanceParts): boolean {
  if (!historyOf(content)?.isShared) return content !== undefined;
  const isAddress = (value: unknown): boolean => value !== null && !isContent(value, parts);
  const isAddressed = !isToCallback && someValue(values, isAddress) && !someValue(values, (value) => typeof value === 'function');
  return includes(values, content) && (isAddressed || parts.callNames.ofEntry(content) !== '');
}

/** Whether a text, a number or a node that the sender has passed to its helper is in the message, or names the receiver. */
function isRelated(send: Send, values: readonly unknown[], to: Instance, parts: InstanceParts): boolean {
  const isPassed = (leaf: unknown): boolean => someValue(send.values, (value) => someLeaf(value, (each) => each === leaf, parts));
  return isPassed(to) || isPassed(to.key) || someValue(values, (value) => someLeaf(value, isPassed, parts));
}

/** Also within a node that is passed as a whole, as in `broadcast(this)`. */
function someLeaf(encoded: unknown, test: (leaf: unknown) => boolean, parts: InstanceParts, depth = 0): boolean {
  const [value, node] = [decode(encoded), parts.owners.instanceOf(encoded)];
  if (typeof value === 'string' || typeof value === 'number') return test(value);
  if (node !== undefined && test(node)) return true;
  return depth < (node === undefined ? 2 : 1) && someField(value, (field) => someLeaf(field, test, parts, depth + 1));
}

/** A copy of what the node has passed, which may have further fields, as `{ ...message, from }` has. */
function findSuperset(values: readonly unknown[], send: Send, parts: InstanceParts): unknown {
  const hasPassed = (value: unknown): boolean =>
    isData(value) &&
    someValue(send.values, (each) => isContent(each, parts) && hashOf(each, parts) !== 0 && hasFieldsOf(value, decode(each)));
  return findCopy(values, send, parts) ?? findContent(values, parts, hasPassed);
}

/** The first content among the values, or else among their fields, that `test` accepts. */
function findContent(values: readonly unknown[], parts: InstanceParts, test: (content: unknown) => boolean): unknown {
  let found: unknown;
  const accepts = (value: unknown): boolean => {
    found = isContent(value, parts) && test(value) ? value : undefined;
    return found !== undefined;
  };
  return someValue(values, accepts) || someValue(values, (value) => isContent(value, parts) && someField(decode(value), accepts))
    ? found
    : undefined;
}

function findCopy(values: readonly unknown[], send: Send, parts: InstanceParts): unknown {
  return findContent(values, parts, (value) => includes(hashesOf(send, parts), hashOf(value, parts)));
}

/** Those of the contents that the node has passed, and of their fields. */
function hashesOf(send: Send, parts: InstanceParts): readonly number[] {
  const hashes: number[] = [];
  if (send.hashes === undefined) findContent(send.values, parts, (value) => hashes.push(hashOf(value, parts)) < 0);
  send.hashes ??= hashes;
  return send.hashes;
}

/** It survives copies and JSON, and keeps none of the program's values alive. */
function hashOf(encoded: unknown, parts: InstanceParts, depth = 0): number {
  const value = decode(encoded);
  let hash = 0;
  const add = (part: unknown, key: string | number): void => {
    if (part !== undefined && typeof part !== 'function') hash = (hash + hashOfText(`${key}`, hashOf(part, parts, depth + 1))) & 0x3fffffff;
  };
  if (depth < maxDepth && isContent(value, parts)) someField(value, add);
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? hashOfText(`${value}`, 1) : hash;
}

function hashOfText(text: string, seed: number): number {
  let state = seed ^ text.length;
  for (let at = 0; at < text.length && at < 256; at++) state = imul(state ^ (state >>> 15), 0x1000193) + codeAt(text, at);
  return imul(state ^ (state >>> 15), 0x1000193) & 0x3fffffff;
}
