// The times to highlight on each row, merged to the resolution of a tile.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { firstRows } from '../../model/columns/firstRows.ts';
import { freeColumn, minFreedRows } from '../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { sortTimes } from '../../model/columns/orderByTime.ts';
import { entryOf } from '../../model/entryOf.ts';
import { Times } from '../../model/trace/times.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { FloatColumn } from '../columns.ts';
import type { Tile } from '../geometry.ts';
import { resizeColumn } from '../tracks/trackBuilder.ts';
import { offsetIn, type TileWindow } from './tileWindow.ts';

/** The intervals of one row. */
class RowTimes {
  #starts: Float64Array = new Float64Array(1);
  #ends: Float64Array = new Float64Array(1);
  #count = 0;
  #sorted: { readonly starts: Times; readonly ends: Times } | undefined;

  add(fromNs: Nanoseconds, toNs: Nanoseconds): void {
    const last = this.#count - 1;
    if (last >= 0 && fromNs >= this.#starts[last] && fromNs <= Math.min(toNs, this.#ends[last])) {
      this.#ends[last] = Math.max(this.#ends[last], toNs);
      return;
    }
    if (this.#count === this.#starts.length) [this.#starts, this.#ends] = [doubled(this.#starts), doubled(this.#ends)];
    this.#starts[this.#count] = Math.min(fromNs, toNs);
    this.#ends[this.#count++] = toNs;
  }

  /** Sorted separately. The pairs then cover the same times as the intervals, and allow a binary search by start and by end. */
  sorted(): { readonly starts: Times; readonly ends: Times } {
    this.#sorted ??= { starts: sortAndPack(this.#starts, this.#count), ends: sortAndPack(this.#ends, this.#count) };
    return this.#sorted;
  }
}

function sortAndPack(times: Float64Array, count: number): Times {
  const sorted = sortTimes(firstRows(times, count));
  if (count < minFreedRows) return Times.view(sorted);
  const packed = Times.of(sorted);
  freeColumn(times);
  return packed;
}

function doubled(times: Float64Array): Float64Array {
  const larger = resizeColumn(times, 2 * times.length);
  freeColumn(times);
  return larger;
}

const createRow = (): RowTimes => new RowTimes();

export class Highlights {
  readonly #untilNs: Nanoseconds;
  /** By row. A row is sorted when it first becomes visible. */
  readonly #rows = new Map<number, RowTimes>();
  /** By message: 1 if it is highlighted. */
  readonly messages: Uint8Array;

  constructor(untilNs: Nanoseconds, messageCount = 0) {
    this.messages = new Uint8Array(messageCount);
    this.#untilNs = untilNs;
  }

  /** In any order, but before the first tile. In order of time, overlapping intervals need no memory. */
  add(row: number, fromNs: Nanoseconds, toNs: Nanoseconds): void {
    entryOf(this.#rows, row, createRow).add(fromNs, toNs);
  }

  /** Merges the intervals that are at most a pixel apart. O(rows × pixels × log intervals). */
  gather(window: TileWindow): NonNullable<Tile['matches']> {
    const [from, to, rows] = [new FloatColumn(), new FloatColumn(), new IntegerColumn()];
    for (let row = window.firstRow; row < window.endRow; row++) {
      const times = this.#rows.get(row);
      if (times === undefined) continue;
      const { starts, ends } = times.sorted();
      for (let at = countBefore(ends.length, (each) => ends.at(each) < window.fromNs); starts.at(at) <= window.toNs; at++) {
        from.push(offsetIn(window, starts.at(at)));
        while (ends.at(at) < window.toNs && starts.at(at + 1) <= ends.at(at) + window.stepNs)
          at = countBefore(starts.length, (each) => starts.at(each) <= ends.at(at) + window.stepNs) - 1;
        to.push(offsetIn(window, ends.at(at)));
        rows.push(row);
        if (!(ends.at(at) < window.toNs)) break;
      }
    }
    return { from: from.take(), to: to.take(), row: rows.take(), untilNs: this.#untilNs };
  }
}
