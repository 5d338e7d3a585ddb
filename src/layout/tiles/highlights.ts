// The times to highlight on each row, merged to the resolution of a tile.

import { sortTimes } from '../../analysis/time/orderByTime.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { FloatColumn } from '../columns.ts';
import type { Tile } from '../geometry.ts';
import { offsetIn, type TileWindow } from './tileWindow.ts';

/** Sorted separately. The pairs then cover the same times as the intervals, and allow a binary search by start and by end. */
interface SortedTimes {
  readonly starts: Float64Array;
  readonly ends: Float64Array;
}

export class Highlights {
  readonly #untilNs: Nanoseconds;
  /** By row. A row is sorted when it first becomes visible. */
  readonly #added = new Map<number, { readonly starts: number[]; readonly ends: number[] }>();
  readonly #sorted = new Map<number, SortedTimes>();
  /** By message: 1 if it is highlighted. */
  readonly messages: Uint8Array;

  constructor(untilNs: Nanoseconds, messageCount = 0) {
    this.messages = new Uint8Array(messageCount);
    this.#untilNs = untilNs;
  }

  /** In any order, but before the first tile. In order of time, overlapping intervals need no memory. */
  add(row: number, fromNs: Nanoseconds, toNs: Nanoseconds): void {
    const times = this.#added.get(row) ?? { starts: [], ends: [] };
    const last = times.starts.length - 1;
    if (last >= 0 && fromNs >= times.starts[last] && fromNs <= Math.min(toNs, times.ends[last])) {
      times.ends[last] = Math.max(times.ends[last], toNs);
      return;
    }
    if (times.starts.push(Math.min(fromNs, toNs)) === 1) this.#added.set(row, times);
    times.ends.push(toNs);
  }

  /** Merges the intervals that are at most a pixel apart. O(rows × pixels × log intervals). */
  gather(window: TileWindow): NonNullable<Tile['matches']> {
    const [from, to, rows] = [new FloatColumn(), new FloatColumn(), new IntegerColumn()];
    for (let row = window.firstRow; row < window.endRow; row++) {
      const { starts, ends } = this.#timesOf(row);
      for (let at = countBefore(ends.length, (each) => ends[each] < window.fromNs); starts[at] <= window.toNs; at++) {
        from.push(offsetIn(window, starts[at]));
        while (ends[at] < window.toNs && starts[at + 1] <= ends[at] + window.stepNs)
          at = countBefore(starts.length, (each) => starts[each] <= ends[at] + window.stepNs) - 1;
        to.push(offsetIn(window, ends[at]));
        rows.push(row);
        if (!(ends[at] < window.toNs)) break;
      }
    }
    return { from: from.take(), to: to.take(), row: rows.take(), untilNs: this.#untilNs };
  }

  #timesOf(row: number): SortedTimes {
    const { starts = [], ends = [] } = this.#added.get(row) ?? {};
    const sorted = this.#sorted.get(row) ?? { starts: sortTimes(new Float64Array(starts)), ends: sortTimes(new Float64Array(ends)) };
    this.#added.delete(row);
    this.#sorted.set(row, sorted);
    return sorted;
  }
}
