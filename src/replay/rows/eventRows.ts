// The events of one thread during replay. Row `i` has the sequence number `i + 1`.

import { GrowableColumns } from './growableColumns.ts';
import { empty, growColumn } from './growColumn.ts';

/**
 * `name` contains text ids of the thread, `source` its site ids, and `cause` rows of this table. Causes in other threads are added when
 * the trace is assembled.
 */
export class EventRows extends GrowableColumns {
  timeNs: Float64Array = empty.float64;
  kind: Uint8Array = empty.uint8;
  task: Int32Array = empty.int32;
  name: Uint32Array = empty.uint32;
  source: Uint32Array = empty.uint32;
  cause: Int32Array = empty.int32;
  detail: Uint8Array = empty.uint8;

  add(timeNs: number, kind: number, task: number, source: number, cause: number, name = 0, detail = 0): number {
    const row = this.nextRow();
    this.timeNs[row] = timeNs;
    this.kind[row] = kind;
    this.task[row] = task;
    this.name[row] = name;
    this.source[row] = source;
    this.cause[row] = cause;
    this.detail[row] = detail;
    return row;
  }

  /** Returns the event that caused this one; −1 if unknown. */
  causeOf(event: number): number {
    return this.cause[event];
  }

  setCause(event: number, cause: number): void {
    this.cause[event] = cause;
  }

  setKind(event: number, kind: number): void {
    this.kind[event] = kind;
  }

  areOfOneTask(event: number, other: number): boolean {
    return this.task[event] === this.task[other];
  }

  protected override resizeColumns(capacity: number): void {
    this.timeNs = growColumn(this.timeNs, new Float64Array(capacity));
    this.kind = growColumn(this.kind, new Uint8Array(capacity));
    this.task = growColumn(this.task, new Int32Array(capacity));
    this.name = growColumn(this.name, new Uint32Array(capacity));
    this.source = growColumn(this.source, new Uint32Array(capacity));
    this.cause = growColumn(this.cause, new Int32Array(capacity));
    this.detail = growColumn(this.detail, new Uint8Array(capacity));
  }
}
