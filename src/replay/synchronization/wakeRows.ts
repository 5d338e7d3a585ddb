// The sleeps or the notifies of one thread, as columns.

import { empty, GrowableColumns } from '../rows/growableColumns.ts';
import { storedId } from '../rows/idsByRow.ts';

export class WakeRows extends GrowableColumns {
  startNs: Float64Array = empty.float64;
  /** Infinity if the thread is still sleeping. */
  endNs: Float64Array = empty.float64;
  /** Id of the buffer in the thread; 0 if it is unknown. */
  buffer: Uint32Array = empty.uint32;
  offset: Float64Array = empty.float64;
  /** The send of a notify, or the receive of a sleep; −1 if it is not certain that a notify ended the sleep. */
  event: Int32Array = empty.int32;

  protected addRow(startNs: number, endNs: number, buffer: number, offset: number, event: number): number {
    const row = this.nextRow();
    this.startNs[row] = startNs;
    this.endNs[row] = endNs;
    this.buffer[row] = storedId(buffer);
    this.offset[row] = offset;
    this.event[row] = event;
    return row;
  }
}

export class NotifyRows extends WakeRows {
  /** Number of threads. */
  woken: Int32Array = empty.int32;

  add(startNs: number, endNs: number, buffer: number, offset: number, event: number, woken: number): void {
    const row = this.addRow(startNs, endNs, buffer, offset, event);
    this.woken[row] = woken;
  }
}

export class SleepRows extends WakeRows {
  /** Time at which an asynchronous wait times out. */
  limitNs: Float64Array = empty.float64;
  isRemoved: Uint8Array = empty.uint8;

  add(startNs: number, buffer: number, offset: number): number {
    return this.addRow(startNs, Number.POSITIVE_INFINITY, buffer, offset, -1);
  }

  /** The other rows keep their indexes. */
  remove(row: number): void {
    if (row === this.length - 1) this.length--;
    else this.isRemoved[row] = 1;
  }
}
