// Decides whether a copy that leaves a transport is from the node for which it runs. See docs/decisions/0041-instances-as-nodes.md.

import { callTraits, functionTraits } from '../../../model/source/instanceProbes.ts';
import { hasRoom } from '../../base/refusals.ts';
import { includes, isData, isJsonText, someField } from './contents.ts';
import { fingerprintOf } from './fingerprints.ts';
import { actingNodeOf, type Frame, noTransit, type SendCall } from './frame.ts';
import { type Instance, unknownNode } from './instance.ts';
import type { Owners } from './owners.ts';
import type { SendHistories } from './sendHistory.ts';

const maxKeptFields = 500_000;
const anySite = -1;

/** `kept`: it looks like what a transport has kept of another call. `unproven`: its content tells nothing. */
export type Origin = 'carrier' | 'kept' | 'unproven';

export class Copies {
  /** Whether the carrier counts as the sender without proof. */
  usesLegacySenderRules: () => boolean = () => false;
  readonly #owners: Owners;
  readonly #histories: SendHistories;
  /** By the hash of a field: who has left it in a transport, or `unknownNode` for several. A delivery leaves it, as it can be repeated. */
  readonly #kept = new Map<number, Instance>();
  /** The same for all fields together. */
  #keeper: Instance | undefined;
  /** By the entry of a transport: the call by which it keeps copies, or `anySite`. */
  readonly #keptAt: number[] = [];
  #isFull = false;

  constructor(owners: Owners, histories: SendHistories) {
    this.#owners = owners;
    this.#histories = histories;
  }

  /** A function outside of the nodes starts. */
  enter(frame: Frame, values: readonly unknown[]): void {
    const from = actingNodeOf(frame);
    if (from === undefined) return;
    if (frame.transit.sendCall?.from !== from) {
      const isForeign = this.#isFromPackage(frame.caller!, values);
      frame.sendCall = {
        from,
        values,
        fields: undefined,
        entry: frame.site,
        isKept: false,
        needsValues: false,
        isEmpty: values.length === 0,
        isForeign,
        hasContent: this.#hasContent(values),
        hasDecoded: false,
      };
      const { sendCall, transit } = frame;
      frame.transit = transit === noTransit ? { sendCall } : { ...transit, sendCall };
    }
    frame.transit.sendCall!.hasContent ||= frame.has(functionTraits.encodes);
    frame.transit.sendCall!.hasDecoded ||= frame.has(functionTraits.decodes);
    if (frame.has(functionTraits.stores)) this.#keep(frame, anySite);
  }

  /** The value is an argument of a transport's next call, which may keep it. A text that gets a result is presumed to be a key. */
  lend(frame: Frame, traits: number, value: unknown): void {
    if (frame.transit.sendCall === undefined) return;
    if (traits & callTraits.emits) return;
    if (traits & callTraits.copies && !(traits & callTraits.isDropped)) return;
    // A closure can hold the message.
    const mayHold = typeof value === 'string' || (typeof value === 'function' && !(traits & (callTraits.spreads | callTraits.schedules)));
    if ((mayHold && frame.lent === undefined && traits & (callTraits.isDropped | callTraits.queues)) || this.#isContent(value))
      frame.lent = value;
  }

  /** The frame's call is over, or has reached a function with these arguments. What has not arrived there is out of sight. */
  settle(frame: Frame, values?: readonly unknown[]): void {
    const { lent } = frame;
    if (lent === undefined) return;
    frame.lent = undefined;
    if (values === undefined || (this.#isContent(lent) && !includes(values, lent))) this.#keep(frame, frame.callSite);
  }

  /** To be called before the call of the node returns, if work goes on after it. */
  seal(sendCall: SendCall | undefined): void {
    if (sendCall === undefined) return;
    // Most programs keep no copies, and never need a fingerprint.
    if (this.#keeper === undefined) sendCall.needsValues = true;
    else this.#fieldsOf(sendCall);
  }

  #fieldsOf(sendCall: SendCall): readonly number[] {
    sendCall.fields ??= fingerprintOf(sendCall.values ?? [], this.#owners);
    return sendCall.fields;
  }

  /** Of the values that the frame passes on. */
  originOf(frame: Frame, values: readonly unknown[]): Origin {
    if (this.usesLegacySenderRules()) return 'carrier';
    const { sendCall } = frame.transit;
    if (sendCall === undefined) return this.#isFromPackage(frame, values) ? 'unproven' : 'carrier';
    const { from, entry, isForeign, isEmpty, hasContent, hasDecoded } = sendCall;
    // What a transport decodes without having got or encoded it, was put there by other code.
    if (isForeign || (hasDecoded && !hasContent)) return 'unproven';
    if (this.#keeper === undefined || this.#keeper === from || this.#areOriginals(values, from)) return 'carrier';
    const [passed, fields] = [this.#fieldsOf(sendCall), fingerprintOf(values, this.#owners)];
    const keptAt = this.#keptAt[entry];
    // The queue that gets the values is not where they come from.
    const keepsNothing = keptAt === undefined || (keptAt === frame.callSite && (frame.callTraits & callTraits.queues) !== 0);
    let [shared, isUnique, isOfOther] = [0, false, false];
    for (let at = 0; at < fields.length; at++) {
      const keeper = this.#kept.get(fields[at]!) ?? (this.#isFull && !keepsNothing ? unknownNode : undefined);
      if (includes(passed, fields[at])) {
        shared++;
        isUnique ||= keeper === undefined || keeper === from;
      } else isOfOther ||= keeper !== undefined;
    }
    if (keepsNothing && shared > 0 && (shared >= passed.length || !this.#hasContent(values))) return 'carrier';
    if (isOfOther) return 'kept';
    if (isUnique || (keepsNothing && !(isEmpty && fields.length > 0))) return 'carrier';
    return shared > 0 ? 'kept' : 'unproven';
  }

  /** Whether nodes have left all fields of the values in a transport. */
  isKept(values: readonly unknown[]): boolean {
    const fields = this.#keeper === undefined ? [] : fingerprintOf(values, this.#owners);
    return fields.length > 0 && !someField(fields, (field) => this.#kept.get(field as number) === undefined);
  }

  #keep({ transit: { sendCall }, base }: Frame, site: number): void {
    if (sendCall === undefined) return;
    const { from, entry, isKept } = sendCall;
    this.#keptAt[entry] = (this.#keptAt[entry] ?? site) === site ? site : anySite;
    if (isKept) return;
    sendCall.isKept = true;
    const fields = this.#fieldsOf(sendCall);
    // A constructor registers its node with the transport.
    if (fields.length > 0 && !base?.isSetup) this.#keeper = (this.#keeper ?? from) === from ? from : unknownNode;
    for (let at = 0; at < fields.length; at++) {
      const keeper = this.#kept.get(fields[at]!);
      if (keeper === undefined && !hasRoom(this.#kept, maxKeptFields, 'details')) this.#isFull = true;
      else this.#kept.set(fields[at]!, (keeper ?? from) === from ? from : unknownNode);
    }
  }

  #hasContent(values: readonly unknown[]): boolean {
    for (let at = 0; at < values.length; at++) if (this.#isContent(values[at])) return true;
    return false;
  }

  #isContent(value: unknown): boolean {
    return isData(value) ? !this.#owners.instanceOf(value) : isJsonText(value);
  }

  /** Whether each content is the very object that the node has passed, or a wrapper around that. */
  #areOriginals(values: readonly unknown[], from: Instance): boolean {
    const isOriginal = (value: unknown): boolean => {
      const history = this.#histories.of(value);
      return history?.isOriginal === true && history.isKnownTo(from);
    };
    let isFound = false;
    for (let at = 0; at < values.length; at++) {
      if (!this.#isContent(values[at])) continue;
      if (!isOriginal(values[at]) && !someField(values[at], isOriginal)) return false;
      isFound = true;
    }
    return isFound;
  }

  /** Whether a node has called code without probes, and that passes on another content. Streams have their own record. */
  #isFromPackage({ owner, flow, passed, passedText, spread, callTraits: traits }: Frame, values: readonly unknown[]): boolean {
    if (owner === undefined || flow !== undefined || traits & callTraits.spreads) return false;
    let isFound = false;
    for (let at = 0; at < values.length; at++) {
      const value = values[at];
      if (!this.#isContent(value)) continue;
      if (value === passed || value === passedText || this.#histories.of(value)?.isKnownTo(owner)) return false;
      if (passed !== undefined && someField(value, (part) => part === passed)) return false;
      if (someField(spread, (part) => part === value) || someField(passed, (part) => part === value)) return false;
      isFound ||= fingerprintOf([value], this.#owners).length > 0;
    }
    return isFound;
  }
}
