// The promises of one thread during replay. Row 0 is "none".

import { GrowableColumns } from './growableColumns.ts';

/** Value of {@link PromiseRows.enabledBy} for the reactions of a combinator such as `Promise.all` to its members. */
export const ofAggregate = -2;

export const maxObservers = 255;

/** Columns with only row 0, which is never changed. Shared, because many threads have no promises. */
const none = {
  missing: new Int32Array(1).fill(-1),
  int32: new Int32Array(1),
  float64: new Float64Array(1),
  uint8: new Uint8Array(1),
  uint32: new Uint32Array(1),
};

export class PromiseRows extends GrowableColumns {
  override length = 1;
  /** The promise that this one is derived from; 0 if there is none. */
  parent: Int32Array = none.int32;
  /** The coroutine or reaction that the promise belongs to; −1 if there is none. */
  owner: Int32Array = none.missing;
  /** The promise that the owner returned, and which this one therefore follows; 0 if there is none. */
  follows: Int32Array = none.int32;
  settleEvent: Int32Array = none.missing;
  /** Time of {@link settleEvent}. */
  settledNs: Float64Array = none.float64;
  /** The task that was running when the promise was created. */
  creator: Int32Array = none.int32;
  createdNs: Float64Array = none.float64;
  /** The site that created the promise; 0 if unknown. */
  site: Uint32Array = none.uint32;
  /** How often it was awaited, returned or derived from, up to {@link maxObservers}. */
  observers: Uint8Array = none.uint8;
  /** 1 if it may well stay pending: a timer started right after its creation, or it takes part in a race. */
  isOptional: Uint8Array = none.uint8;

  /**
   * For a derived promise whose parent had already settled: the event during which it was created, which made its reaction ready.
   * Otherwise −1 or {@link ofAggregate}: the settle of the parent makes the reaction ready.
   */
  enabledBy: Int32Array = none.int32;

  /** The row that represents all removed promises; 0 if none were removed. It has settled, but has no owner and no parent. */
  removed = 0;
  /** Whether a record needed more of a removed promise than that. The replay is then wrong. */
  needsRemoved = false;

  constructor() {
    super(1);
  }

  add(parent: number, creator: number, createdNs: number, site: number, enabledBy = -1): number {
    const row = this.nextRow();
    // Zeros are not written, because a page that was never written needs no memory.
    if (parent !== 0 && parent < row) this.parent[row] = parent;
    this.owner[row] = -1;
    this.settleEvent[row] = -1;
    if (creator !== 0) this.creator[row] = creator;
    this.createdNs[row] = createdNs;
    if (site !== 0) this.site[row] = site;
    this.enabledBy[row] = enabledBy;
    return row;
  }

  /** Clears the row that represents all removed promises. */
  clearRemoved(): void {
    const row = this.removed;
    for (const column of [this.parent, this.follows, this.settleEvent, this.settledNs, this.site]) column[row] = 0;
    for (const column of [this.owner, this.creator, this.enabledBy]) column[row] = -1;
  }

  /** Returns the event that made the reaction of this derived promise ready; −1 if unknown. */
  readyBy(promise: number): number {
    const enabledBy = this.enabledBy[promise];
    return enabledBy >= 0 ? enabledBy : this.settleEvent[this.parent[promise]];
  }

  /** A timer starts. `lastNs`: the time of the record before, apart from those of values. */
  noteTimer(lastNs: number): void {
    const last = this.length - 1;
    if (last > 0 && this.createdNs[last] >= lastNs && this.parent[last] === 0 && this.owner[last] < 0) this.isOptional[last] = 1;
  }

  has(promise: number): boolean {
    return promise > 0 && promise < this.length;
  }
}
