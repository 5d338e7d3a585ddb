// The ranges of ids that have no rows. In columns, because at level `watch` each call can follow such a gap.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { empty, GrowableColumns } from '../rows/growableColumns.ts';

/** Each row is a gap with the ids (from, to], in ascending order. */
export class IdGaps extends GrowableColumns {
  from: Float64Array = empty.float64;
  to: Float64Array = empty.float64;
  /** The difference between an id and its row, after the gap. */
  skipped: Float64Array = empty.float64;
  /** 1 if no record refers to these ids. */
  isUnused: Uint8Array = empty.uint8;

  add(from: number, to: number, skipped: number, isUnused: boolean): void {
    // Joined, because a damaged file can have a gap in every two bytes.
    const continuesLast = this.length > 0 && this.to[this.length - 1] === from && this.isUnused[this.length - 1] === Number(isUnused);
    const gap = continuesLast ? this.length - 1 : this.nextRow();
    if (!continuesLast) this.from[gap] = from;
    this.to[gap] = to;
    this.skipped[gap] = skipped;
    this.isUnused[gap] = Number(isUnused);
  }

  /** The last gap that starts before an id; −1 if there is none. O(log gaps). */
  lastBefore(id: number): number {
    return countBefore(this.length, (at) => this.from[at] < id) - 1;
  }
}
