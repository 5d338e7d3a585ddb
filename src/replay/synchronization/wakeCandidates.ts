// Lists the pairs of sleeps and notifies that overlap in time.

import { countBefore } from '../../model/columns/binarySearch.ts';

export interface SleepWindow {
  readonly startNs: number;
  readonly endNs: number;
  /** Whether it certainly ended because of a notify, and not because of a timeout. */
  readonly isWoken: boolean;
}

export interface NotifyWindow {
  readonly startNs: number;
  readonly endNs: number;
  readonly woken: number;
}

/** Maximum number of notifies per sleep. A sleep with more candidates is not matched. */
const maxCandidates = 64;
/** Limit the pairs that are compared, in total and on average. Sleeps after that are not matched. */
const maxCompared = 4_000_000;
const maxComparedPerWindow = 32;

/** For each row of one side, its partners on the other side, as linked lists in shared arrays. */
export class Partners {
  /** By row. Matching reduces it to the partners that are still possible. */
  readonly count: Int32Array;
  /** By row: whether it may have partners that are not listed. */
  readonly isCrowded: Uint8Array;
  readonly #last: Int32Array;
  readonly #previous: number[] = [];
  readonly #partner: number[] = [];

  constructor(rows: number) {
    this.count = new Int32Array(rows);
    this.isCrowded = new Uint8Array(rows);
    this.#last = new Int32Array(rows).fill(-1);
  }

  add(row: number, partner: number): void {
    this.#previous.push(this.#last[row]);
    this.#last[row] = this.#partner.push(partner) - 1;
    this.count[row]++;
  }

  visit(row: number, visitor: (partner: number) => void): void {
    for (let at = this.#last[row]; at >= 0; at = this.#previous[at]) visitor(this.#partner[at]);
  }
}

/** O((sleeps + notifies) log notifies). */
export function listCandidates(
  sleeps: readonly SleepWindow[],
  notifies: readonly NotifyWindow[],
  mayMatch: (sleep: number, notify: number) => boolean,
): { readonly ofSleep: Partners; readonly ofNotify: Partners } {
  const [ofSleep, ofNotify] = [new Partners(sleeps.length), new Partners(notifies.length)];
  const order = notifies.map((_, index) => index).sort((a, b) => notifies[a].startNs - notifies[b].startNs);
  const latestEndNs = order.map((notify) => notifies[notify].endNs);
  for (let at = 1; at < order.length; at++) latestEndNs[at] = Math.max(latestEndNs[at], latestEndNs[at - 1]);
  let crowdedFrom = order.length;
  let remaining = Math.min(maxCompared, (sleeps.length + notifies.length) * maxComparedPerWindow);
  sleeps.forEach(({ startNs, endNs }, sleep) => {
    const possible: number[] = [];
    const first = countBefore(order.length, (at) => latestEndNs[at] < startNs);
    for (let at = first; at < order.length && notifies[order[at]].startNs <= endNs; at++) {
      if (notifies[order[at]].endNs >= startNs && mayMatch(sleep, order[at])) possible.push(order[at]);
      if (possible.length <= maxCandidates && remaining-- > 0) continue;
      crowdedFrom = Math.min(crowdedFrom, first);
      ofSleep.isCrowded[sleep] = 1;
      return;
    }
    for (const notify of possible) {
      ofSleep.add(sleep, notify);
      ofNotify.add(notify, sleep);
    }
  });
  for (const notify of order.slice(crowdedFrom)) ofNotify.isCrowded[notify] = 1;
  return { ofSleep, ofNotify };
}
