// Offers the entries of queues to a simulation before they are read, and recognizes them when they arrive.

import type { TracerLink } from '../../../model/schedule/lockstep.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { CallStack } from './callStack.ts';
import type { Reader } from './canHold.ts';
import { isData } from './contents.ts';
import type { Delivery } from './deliveries.ts';
import { noFacts } from './frame.ts';
import { Addressees, type Candidates, findCandidates } from './holdAddressees.ts';
import { type Departure, type Instance, outside, unknownNode } from './instance.ts';
import { historyOf } from './sendHistory.ts';

export interface Read {
  readonly queue: unknown[];
  /** The object that has the queue as its field. */
  readonly holder: unknown;
  readonly site: number;
  readonly allowsEmpty: boolean;
  readonly reader: Reader | undefined;
}

/** An entry that the simulation knows as its `nth` message. */
export interface Offer {
  readonly entry: object;
  readonly name: string;
  readonly queue: unknown[];
  readonly from: Instance;
  readonly to: Instance;
  /** False if `to` is a prediction that no delivery has confirmed. */
  readonly isCertain: boolean;
  readonly nth: number;
  readonly isAwaited: boolean;
  state: 'held' | 'arrived' | 'lost';
  overtakes: number;
}

export class Offers {
  /** All instances, the oldest first. */
  readonly nodes: Instance[] = [];
  /** The entries whose `push` has woken nobody. */
  readonly silent: WeakSet<object> = new WeakSet();
  /** The nodes that a peer has called, perhaps to make them read. */
  readonly called: WeakSet<Instance> = new WeakSet();
  readonly #stack: CallStack;
  readonly #link: TracerLink;
  readonly #recorder: Recorder;
  /** By entry, which can be in several queues. */
  readonly #offers = new SafeWeakMap<object, readonly Offer[]>();
  readonly #addressees = new SafeWeakMap<object, Addressees>();
  readonly #predictions = new SafeWeakMap<object, { readonly addressees: Addressees; readonly candidates: Candidates }>();

  constructor(stack: CallStack, link: TracerLink, recorder: Recorder) {
    this.#stack = stack;
    this.#link = link;
    this.#recorder = recorder;
  }

  /** Offers the entry if it is new. Undefined if it is no message that can be held. */
  of(entry: unknown, read: Read): Offer | undefined {
    const known = this.#all(entry).find(({ queue }) => queue === read.queue);
    if (known !== undefined || read.reader === undefined || !isData(entry)) return known;
    const { owner } = this.#stack.top;
    const history = historyOf(entry);
    const isNews = owner === undefined || (history?.isPosted && !history.isKnownTo(owner));
    const departure = isNews ? (history?.entryIn(read.queue)?.departure ?? history?.soleDeparture) : undefined;
    if (departure === undefined || departure.from === unknownNode || departure.from === outside) return undefined;
    if (read.reader === 'poller' && (!read.allowsEmpty || !this.silent.has(entry) || this.called.has(owner!))) return undefined;
    const to = owner ?? this.#predict(entry, read, departure.from);
    return to === undefined || to === departure.from || to === unknownNode ? undefined : this.#offer(entry, read, departure, to);
  }

  /** The offer of the entry that this delivery is from, which it uses up. */
  takeFor({ way, values, departure, to }: Delivery): Offer | undefined {
    const envelope = this.#stack.top.caller?.transit.envelope;
    const entries = way === 'taken' ? values : way === 'queued' ? [envelope?.departure === departure && envelope.value, ...values] : [];
    for (const entry of entries.filter(isData)) {
      const prediction = this.#predictions.get(entry);
      prediction?.addressees.learn(prediction.candidates, to);
      const offer = this.#all(entry).find((each) => each.to === to);
      if (offer === undefined) continue;
      this.drop(offer);
      return offer;
    }
    return undefined;
  }

  drop(offer: Offer): void {
    const others = this.#all(offer.entry).filter((each) => each !== offer);
    this.#offers.set(offer.entry, others);
  }

  #all(entry: unknown): readonly Offer[] {
    return (isData(entry) && this.#offers.get(entry)) || [];
  }

  #predict(entry: object, { queue, holder }: Read, from: Instance): Instance | undefined {
    const addressees = this.#addressees.get(queue) ?? new Addressees();
    const candidates = findCandidates(entry, holder, this.nodes, this.#stack.parts.owners);
    this.#addressees.set(queue, addressees);
    this.#predictions.set(entry, { addressees, candidates });
    return addressees.predict(candidates, from);
  }

  #offer(entry: object, { queue, site, allowsEmpty, reader }: Read, departure: Departure, to: Instance): Offer {
    const [recorder, { top, parts }, isAwaited] = [this.#recorder, this.#stack, !allowsEmpty];
    const name = parts.callNames.ofEntry(entry) || 'message';
    const ends = { from: parts.deliveries.nameOf(departure.from), to: parts.deliveries.nameOf(to) };
    const message = { ...ends, name, isOrdered: true, isAwaited, sentMs: departure.timeNs / 1e6 };
    const { nth, isHeld } = this.#link.offerEntry!(message, (isLost) => {
      offer.state = isLost ? 'lost' : 'arrived';
    });
    const isCertain = top.owner !== undefined || this.#addressees.get(queue)!.isConfirmed;
    const state = isHeld ? 'held' : 'arrived';
    const offer: Offer = { entry, name, queue, from: departure.from, to, isCertain, nth, isAwaited, state, overtakes: 0 };
    this.#offers.set(entry, [...this.#all(entry), offer]);
    if (reader === 'harness') this.#link.onUnheld!('drivenMessage', name);
    if (!isHeld) return offer;
    const names = { node: recorder.intern(message.to), from: recorder.intern(message.from), name: recorder.intern(name) };
    const values = parts.callNames.valuesOf(noFacts, [entry], false);
    recorder.observe('simulatedDelivery', 0, { nth, isHeld, isAwaited });
    recorder.observe('delivery', site, { ...names, departure: departure.id, way: 'queued', isReply: false, values });
    recorder.requestFlush();
    return offer;
  }
}
