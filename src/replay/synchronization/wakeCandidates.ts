// Lists the pairs of sleeps and notifies that overlap in time.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { sortRows } from '../../model/columns/orderByTime.ts';

export interface SleepWindows {
  readonly startNs: Float64Array;
  readonly endNs: Float64Array;
  /** Whether it certainly ended because of a notify, and not because of a timeout. */
  isWoken(sleep: number): boolean;
}

export interface NotifyWindows {
  readonly startNs: Float64Array;
  readonly endNs: Float64Array;
  readonly woken: Int32Array;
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
  readonly #previous = new IntegerColumn();
  readonly #partner = new IntegerColumn();

  constructor(rows: number) {
    this.count = new Int32Array(rows);
    this.isCrowded = new Uint8Array(rows);
    this.#last = new Int32Array(rows).fill(-1);
  }

  add(row: number, partner: number): void {
    this.#previous.push(this.#last[row]);
    this.#last[row] = this.#partner.length;
    this.#partner.push(partner);
    this.count[row]++;
  }

  visit(row: number, visitor: (partner: number) => void): void {
    for (let at = this.#last[row]; at >= 0; at = this.#previous.at(at)) visitor(this.#partner.at(at));
  }
}

/** O((sleeps + notifies) log notifies). */
export function listCandidates(
  sleeps: SleepWindows,
  notifies: NotifyWindows,
  mayMatch: (sleep: number, notify: number) => boolean,
): { readonly ofSleep: Partners; readonly ofNotify: Partners } {
  const order = sortRows(notifies.startNs);
  const [ofSleep, ofNotify] = [new Partners(sleeps.startNs.length), new Partners(order.length)];
  const latestEndNs = new Float64Array(order).map((notify) => notifies.endNs[notify]);
  for (let at = 1; at < order.length; at++) latestEndNs[at] = Math.max(latestEndNs[at], latestEndNs[at - 1]);
  let crowdedFrom = order.length;
  let remaining = Math.min(maxCompared, (sleeps.startNs.length + order.length) * maxComparedPerWindow);
  sleeps.startNs.forEach((startNs, sleep) => {
    const possible: number[] = [];
    const first = countBefore(order.length, (at) => latestEndNs[at] < startNs);
    for (let at = first; at < order.length && notifies.startNs[order[at]] <= sleeps.endNs[sleep]; at++) {
      if (notifies.endNs[order[at]] >= startNs && mayMatch(sleep, order[at])) possible.push(order[at]);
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
  for (const notify of order.subarray(crowdedFrom)) ofNotify.isCrowded[notify] = 1;
  return { ofSleep, ofNotify };
}
