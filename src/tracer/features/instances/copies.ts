// Decides whether a value that leaves a transport is from the node for which it runs, or may be a copy that it has kept of another.

import { callTraits, functionTraits } from '../../../model/source/instanceProbes.ts';
import { hasRoom } from '../../base/refusals.ts';
import { contains, includes, isData, isJsonText, someField, someValue } from './contents.ts';
import { fingerprintOf } from './fingerprints.ts';
import { actingNodeOf, type Frame, noTransit } from './frame.ts';
import { type Instance, unknownNode } from './instance.ts';
import type { Owners } from './owners.ts';
import { historyOf } from './sendHistory.ts';

const maxKeptFields = 500_000;
const anySite = -1;

export class Copies {
  /** Whether the acting node counts as the sender without proof. */
  usesLegacySenderRules: () => boolean = () => false;
  readonly #owners: Owners;
  /** By the hash of a field: who has left it in a transport, or `unknownNode` for several. A delivery leaves it, as it can be repeated. */
  readonly #kept = new Map<number, Instance>();
  #isFull = false;
  /** The same for all fields together. */
  #keeper: Instance | undefined;
  /** By the entry of a transport: the call by which it keeps copies, or `anySite`. */
  readonly #keptAt: number[] = [];
  /** The same: whether it may keep the very objects, and not only texts or closures. */
  readonly #keepsObjects: boolean[] = [];

  constructor(owners: Owners) {
    this.#owners = owners;
  }

  /** A function outside of the nodes starts. */
  enter(frame: Frame, values: readonly unknown[]): void {
    const from = actingNodeOf(frame);
    if (from === undefined) return;
    if (frame.transit.send?.from !== from) {
      const { passed } = frame.caller!;
      const hasPassed = passed !== undefined && includes(values, passed);
      const isForeign = !hasPassed && this.#isFromPackage(frame.caller!, values);
      const hasContent = hasPassed || someValue(values, this.#isContent);
      const send = { from, values, entry: frame.site, isKept: false, isForeign, hasContent, hasDecoded: false };
      frame.transit = frame.transit === noTransit ? { send } : { ...frame.transit, send };
    }
    frame.transit.send!.hasContent ||= frame.has(functionTraits.encodes);
    frame.transit.send!.hasDecoded ||= frame.has(functionTraits.decodes);
    if (frame.has(functionTraits.stores)) this.#keep(frame, anySite);
  }

  /** The value is an argument of a transport's next call, which may keep it. A text that gets a result is presumed to be a key. */
  lend(frame: Frame, traits: number, value: unknown): void {
    const { emits, copies, isDropped, spreads, schedules, queues } = callTraits;
    if (frame.transit.send === undefined || traits & emits || (traits & copies && !(traits & isDropped))) return;
    // A closure can hold the message.
    const mayHold = typeof value === 'string' || (typeof value === 'function' && !(traits & (spreads | schedules)));
    if ((mayHold && frame.lent === undefined && traits & (isDropped | queues)) || this.#isContent(value)) frame.lent = value;
  }

  /** The frame's call is over, or has reached a function with these arguments. What has not arrived there is out of sight. */
  settle(frame: Frame, values?: readonly unknown[]): void {
    const { lent } = frame;
    if (lent === undefined) return;
    frame.lent = undefined;
    if (values === undefined || (this.#isContent(lent) && !includes(values, lent) && !includes(values, frame.passedBefore ?? lent)))
      this.#keep(frame, frame.callSite, lent);
  }

  /** Whether the values that the frame passes on are those of its acting node. */
  isProven(frame: Frame, values: readonly unknown[]): boolean {
    const { send } = frame.transit;
    if ((frame.stream ?? frame.transit.stream) === 'shared') return this.#areOriginals(values, actingNodeOf(frame));
    if (this.usesLegacySenderRules() || (send?.proven !== undefined && includes(values, send.proven))) return true;
    if (send === undefined) return !this.#isFromPackage(frame, values);
    // What a transport decodes without having got or encoded it, was put there by other code.
    if (send.isForeign || (send.hasDecoded && !send.hasContent)) return false;
    if (this.#keeper === undefined || this.#keeper === send.from) return true;
    if (this.#areOriginals(values, send.from) && !this.#mayBeKeptForOther(frame, values)) return true;
    send.fields ??= fingerprintOf(send.values, this.#owners);
    const [passed, fields, keptAt] = [send.fields, fingerprintOf(values, this.#owners), this.#keptAt[send.entry]];
    // The queue that gets the values is not where they come from.
    const keepsNothing = keptAt === undefined || (keptAt === frame.callSite && (frame.callTraits & callTraits.queues) !== 0);
    let [shared, isUnique, isOfOther] = [0, false, false];
    for (let at = 0; at < fields.length; at++) {
      const keeper = this.#kept.get(fields[at]!) ?? (this.#isFull && !keepsNothing ? unknownNode : undefined);
      if (includes(passed, fields[at])) {
        shared++;
        isUnique ||= keeper === undefined || keeper === send.from;
      } else isOfOther ||= keeper !== undefined;
    }
    if (keepsNothing && shared > 0 && (shared >= passed.length || !someValue(values, this.#isContent))) return true;
    return !isOfOther && (isUnique || (keepsNothing && (send.values.length > 0 || fields.length === 0)));
  }

  /** Whether nodes have left all fields of the values in a transport. */
  isKept(values: readonly unknown[]): boolean {
    const fields = this.#keeper === undefined ? [] : fingerprintOf(values, this.#owners);
    return fields.length > 0 && !someValue(fields, (field) => !this.#kept.has(field));
  }

  #keep({ transit: { send }, base }: Frame, site: number, lent?: unknown): void {
    if (send === undefined) return;
    const { from, entry, isKept } = send;
    this.#keepsObjects[entry] ||= site === anySite || someValue(send.values, (value) => this.#isContent(value) && contains(lent, value));
    this.#keptAt[entry] = (this.#keptAt[entry] ?? site) === site ? site : anySite;
    if (isKept) return;
    send.isKept = true;
    send.fields ??= fingerprintOf(send.values, this.#owners);
    // A constructor registers its node with the transport.
    if (send.fields.length > 0 && !base?.isSetup) this.#keeper = (this.#keeper ?? from) === from ? from : unknownNode;
    for (let at = 0; at < send.fields.length; at++) {
      const keeper = this.#kept.get(send.fields[at]!);
      if (keeper === undefined && !hasRoom(this.#kept, maxKeptFields, 'details')) this.#isFull = true;
      else this.#kept.set(send.fields[at]!, (keeper ?? from) === from ? from : unknownNode);
    }
  }

  readonly #isContent = (value: unknown): boolean => (isData(value) ? !this.#owners.instanceOf(value) : isJsonText(value));

  /** Whether each content is the very object that the node has passed, or a wrapper around that. */
  #areOriginals(values: readonly unknown[], from: Instance | undefined): boolean {
    const isOriginal = (value: unknown): boolean =>
      from !== undefined && historyOf(value)?.isOriginal === true && historyOf(value)!.isKnownTo(from);
    const isCopy = (value: unknown): boolean => this.#isContent(value) && !isOriginal(value) && !someField(value, isOriginal);
    return someValue(values, this.#isContent) && !someValue(values, isCopy);
  }

  /** An object that several nodes have passed on says no more than a copy when it leaves a transport that keeps objects. */
  #mayBeKeptForOther({ transit: { send }, callTraits: traits }: Frame, values: readonly unknown[]): boolean {
    if (!this.#keepsObjects[send!.entry] || traits & callTraits.queues) return false;
    const isOfOther = (value: unknown): boolean => historyOf(value)?.isAlsoFromOther(send!.from) === true;
    return someValue(values, (value) => (historyOf(value)?.isOriginal ? isOfOther(value) : someField(value, isOfOther)));
  }

  /** Whether a node has called code without probes, and that passes on another content. */
  #isFromPackage({ owner, stream, passed, passedText, spread, callTraits: traits }: Frame, values: readonly unknown[]): boolean {
    if (owner === undefined || stream !== undefined || traits & callTraits.spreads) return false;
    const isPassed = (value: unknown): boolean =>
      this.#isContent(value) &&
      (value === passed ||
        value === passedText ||
        historyOf(value)?.isKnownTo(owner) ||
        (passed !== undefined && someField(value, (part) => part === passed)) ||
        someField(spread ?? passed, (part) => part === value));
    return (
      !someValue(values, isPassed) &&
      someValue(values, (value) => this.#isContent(value) && fingerprintOf([value], this.#owners).length > 0)
    );
  }
}
