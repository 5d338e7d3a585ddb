// The slices of a run during replay.

import { empty, GrowableColumns } from './growableColumns.ts';

export class SliceRows extends GrowableColumns {
  task: Int32Array = empty.int32;
  previous: Int32Array = empty.int32;
  startNs: Float64Array = empty.float64;
  /** While the slice is running: NaN, or the time of the last snapshot. */
  endNs: Float64Array = empty.float64;
  depth: Uint16Array = empty.uint16;

  /** Number of calls of {@link add}. */
  get added(): number {
    return this.length;
  }

  add(task: number, startNs: number, depth: number): number {
    const row = this.nextRow();
    this.task[row] = task;
    this.startNs[row] = startNs;
    this.endNs[row] = Number.NaN;
    this.depth[row] = depth;
    return row;
  }

  end(row: number, endNs: number): void {
    this.endNs[row] = endNs;
  }
}
