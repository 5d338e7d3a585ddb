// Holds messages in the program's own queues, by arranging a queue just before it is read. The code that delivers them runs unchanged.

import type { TracerLink } from '../../../model/schedule/lockstep.ts';
import { readTraits } from '../../../model/source/holdProbes.ts';
import { isProxy } from '../../base/intrinsics.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import { findReader } from './canHold.ts';
import type { Frame } from './frame.ts';
import type { Offer, Offers, Read } from './holdOffers.ts';

/** No time passes while a harness works, so endless traffic would keep a message late forever. */
const maxOvertakes = 100;

export class Queues {
  readonly #offers: Offers;
  readonly #link: TracerLink;
  /** By mailbox: the entries that are out of it until the running callback has ended, and those that were left in it. */
  readonly #hidden = new Map<unknown[], { readonly hidden: readonly unknown[]; readonly shown: ReadonlySet<unknown> }>();

  constructor(offers: Offers, link: TracerLink) {
    this.#offers = offers;
    this.#link = link;
    link.restoreQueues = () => {
      for (const queue of this.#hidden.keys()) this.#restore(queue);
    };
  }

  /** `traits`: the bits of `readTraits`. */
  beforeRead(frame: Frame, site: number, operand: Operand, traits: number): void {
    const queue = evaluate(operand);
    if (isProxy(queue) || !Array.isArray(queue) || (traits & readTraits.storesField && frame.owner === undefined)) return;
    const reader = findReader(frame, queue.length === 0, this.#link);
    const read = { queue, holder: evaluate(operand.slice(0, -1)), site, allowsEmpty: (traits & readTraits.allowsEmpty) !== 0, reader };
    if (read.reader === 'poller' && read.allowsEmpty) this.#hide(read);
    else for (let at = 0; at < queue.length && (at === 0 || traits & readTraits.takesAll); at++) this.#bringForward(read, at);
  }

  /** A node that looks again by itself just finds nothing yet. */
  #hide(read: Read): void {
    const { queue } = read;
    this.#restore(queue);
    const hidden: unknown[] = [];
    const late: Offer[] = [];
    let isBlocked = false;
    for (const entry of queue.splice(0)) {
      const offer = this.#offers.of(entry, read);
      if (offer?.state === 'lost') {
        this.#offers.drop(offer);
        continue;
      }
      isBlocked ||= offer === undefined && late.length > 0;
      const isLate = offer !== undefined && mustWait(offer, late);
      if (isLate) late.push(offer);
      (isLate || isBlocked ? hidden : queue).push(entry);
    }
    if (hidden.length > 0) this.#hidden.set(queue, { hidden, shown: new Set(queue) });
  }

  /** Other code must not take the mailbox for empty. */
  #restore(queue: unknown[]): void {
    const parts = this.#hidden.get(queue);
    if (parts === undefined) return;
    this.#hidden.delete(queue);
    const firstNew = queue.findIndex((entry) => !parts.shown.has(entry));
    queue.splice(firstNew < 0 ? queue.length : firstNew, 0, ...parts.hidden);
  }

  /** A harness expects an empty queue to mean that all is delivered, so it waits if only late messages are left. */
  #bringForward(read: Read, start: number): void {
    const { queue } = read;
    while (start < queue.length) {
      const late: Offer[] = [];
      let offer = this.#offers.of(queue[start], read);
      while (offer !== undefined && mustWait(offer, late)) offer = this.#offers.of(queue[start + late.push(offer)], read);
      if (offer === undefined && late.length === 0) return;
      if (offer === undefined || (late.length > 0 && late[0]!.overtakes++ >= maxOvertakes)) this.#link.waitForMessages!();
      else if (offer.state === 'lost' && (read.allowsEmpty || queue.length > 1)) {
        queue.splice(start + late.length, 1);
        this.#offers.drop(offer);
      } else {
        for (const { name } of late) this.#link.onUnheld!('arrangedQueue', name);
        return void (late.length > 0 && queue.splice(start, 0, ...queue.splice(start + late.length, 1)));
      }
    }
  }
}

function mustWait(offer: Offer, late: readonly Offer[]): boolean {
  const isBehind = ({ from, to, isCertain }: Offer): boolean => from === offer.from && (to === offer.to || !isCertain || !offer.isCertain);
  return offer.state === 'held' || late.some(isBehind);
}
