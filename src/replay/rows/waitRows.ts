// The waits of a run during replay.

import { empty, GrowableColumns } from './growableColumns.ts';

export class WaitRows extends GrowableColumns {
  task: Int32Array = empty.int32;
  previous: Int32Array = empty.int32;
  startNs: Float64Array = empty.float64;
  readyNs: Float64Array = empty.float64;
  /** NaN while the wait is open. */
  endNs: Float64Array = empty.float64;
  reason: Uint8Array = empty.uint8;
  source: Uint32Array = empty.uint32;
  wokenBy: Int32Array = empty.int32;
  awaited: Int32Array = empty.int32;
  /** Number of waits that `Atomics.wait` has added. */
  sleepCount = 0;
  /** Number of times that a debugger has stopped a thread. */
  pauseCount = 0;

  /** Number of calls of {@link add}. */
  get added(): number {
    return this.length;
  }

  add(task: number, startNs: number, reason: number, source: number): number {
    const row = this.nextRow();
    this.task[row] = task;
    this.startNs[row] = startNs;
    this.readyNs[row] = Number.NaN;
    this.endNs[row] = Number.NaN;
    this.reason[row] = reason;
    this.source[row] = source;
    this.wokenBy[row] = -1;
    this.awaited[row] = -1;
    return row;
  }

  /** Ends a wait. The caller has set `readyNs` and `wokenBy`. */
  end(row: number, endNs: number): void {
    this.endNs[row] = endNs;
  }
}
