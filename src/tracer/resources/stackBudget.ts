// The one budget for stacks. Each purpose may use a fraction of what is still free, so frequent ones can't starve rare ones.
//
// For example, a large share alone gets about 350 stacks at once, and then 14 a second. It gets fewer beside other busy shares.

import { createObject } from '../base/intrinsics.ts';

const capacity = 12_000;
/** All uses fade by this factor in each period, so a thread reads fewer than 480 stacks a second in the long run. */
const fading = 0.998;
const periodNs = 50e6;
type ShareSize = 'huge' | 'large' | 'medium' | 'small';
const fractions: Record<ShareSize, number> = { huge: 1 / 4, large: 1 / 32, medium: 1 / 96, small: 1 / 256 };

/** The recent use of the budget for one purpose. */
export class Share {
  readonly fraction: number;
  used = 0;
  #period = 0;

  constructor(size: ShareSize = 'large') {
    this.fraction = fractions[size];
  }

  usedIn(period: number): number {
    if (period <= this.#period) return this.used;
    this.used *= fading ** (period - this.#period);
    this.#period = period;
    return this.used;
  }
}

/** A share for each key, such as the name of an event. Keys can be ids, so those beyond `maxKeys` have one together. */
export class Shares {
  readonly #byKey: Record<string, Share | undefined> = createObject(null);
  readonly #size: ShareSize;
  #room: number;

  constructor(size: ShareSize, maxKeys = 32) {
    this.#size = size;
    this.#room = maxKeys;
  }

  of(key: string): Share {
    const own = this.#byKey[key] !== undefined || this.#room-- > 0 ? key : '';
    this.#byKey[own] ??= new Share(this.#size);
    return this.#byKey[own];
  }
}

export class StackBudget {
  readonly #total = new Share();

  hasRoom(share: Share, timeNs: number): boolean {
    const period = (timeNs / periodNs) >>> 0;
    return share.usedIn(period) < share.fraction * (capacity - this.#total.usedIn(period));
  }

  use(share: Share, cost: number): void {
    share.used += cost;
    this.#total.used += cost;
  }
}
