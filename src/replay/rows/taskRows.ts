// The tasks of a run during replay.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { empty, GrowableColumns } from './growableColumns.ts';

export class TaskRows extends GrowableColumns {
  id: Uint32Array = empty.uint32;
  kind: Uint8Array = empty.uint8;
  /** Index into `RunRows.groups`. */
  group: Uint32Array = empty.uint32;
  parent: Int32Array = empty.int32;
  createdNs: Float64Array = empty.float64;
  settledNs: Float64Array = empty.float64;
  outcome: Uint8Array = empty.uint8;
  isObserved: Uint8Array = empty.uint8;
  createEvent: Int32Array = empty.int32;
  settleEvent: Int32Array = empty.int32;
  lastSlice: Int32Array = empty.int32;
  lastWait: Int32Array = empty.int32;
  /** The task's last position on its thread's stack. */
  depth: Uint16Array = empty.uint16;
  /** Row of the task's open wait; −1 if it is running or has ended. */
  openWait: Int32Array = empty.int32;
  /** The promise that the task settles; 0 if there is none. */
  promise: Int32Array = empty.int32;
  /** The promise that the open wait is for; 0 if there is none. */
  awaited: Int32Array = empty.int32;
  /** Bits of {@link taskFlags}. */
  flags: Uint8Array = empty.uint8;
  /** The first row whose group has changed since the last snapshot. */
  firstRegrouped: number = Infinity;

  add(kind: number, group: number, parent: number, createdNs: number, createEvent: number): number {
    const row = this.nextRow();
    this.kind[row] = kind;
    this.group[row] = group;
    this.parent[row] = parent;
    this.createdNs[row] = createdNs;
    this.settledNs[row] = Number.NaN;
    this.createEvent[row] = createEvent;
    this.settleEvent[row] = -1;
    this.lastSlice[row] = -1;
    this.lastWait[row] = -1;
    this.openWait[row] = -1;
    return row;
  }

  /** Frees the columns that are no part of a trace. No records may follow. */
  releaseState(): void {
    for (const column of [this.group, this.depth, this.openWait, this.promise, this.awaited, this.flags]) freeColumn(column);
  }

  regroup(row: number, group: number): void {
    this.group[row] = group;
    this.firstRegrouped = Math.min(this.firstRegrouped, row);
  }
}

export const taskFlags = {
  /** The body of the task has ended. Its promise may still follow another one. */
  exited: 1,
  /** The body ended with a throw. */
  threw: 2,
  /** The task was cancelled while it was running. */
  cancelled: 4,
  /** The task returned a promise that is not recorded, because of level `watch`. Whether it was fulfilled is unknown. */
  followsUnknown: 8,
} as const;
