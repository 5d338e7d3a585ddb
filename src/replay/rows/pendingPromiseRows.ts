// The pending promises of a run while they are collected.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { PendingPromiseTable } from '../../model/trace/pendingPromise.ts';
import { empty, GrowableColumns } from './growableColumns.ts';
import type { PromiseRows } from './promiseRows.ts';
import { viewColumns } from './viewTables.ts';

export class PendingPromiseRows extends GrowableColumns {
  thread: Uint16Array = empty.uint16;
  /** The row of the promise in its thread. */
  id: Int32Array = empty.int32;
  creator: Int32Array = empty.int32;
  source: Uint32Array = empty.uint32;
  createdNs: Float64Array = empty.float64;
  owner: Int32Array = empty.int32;
  needsEnd: Uint32Array = empty.uint32;
  needsAny: Uint8Array = empty.uint8;
  hasLostRace: Uint8Array = empty.uint8;
  readonly needs: IntegerColumn = new IntegerColumn();
  readonly reactions: IntegerColumn = new IntegerColumn();
  readonly rowsById: Map<ThreadIndex, Int32Array> = new Map();
  readonly #waiting = new IntegerColumn();
  readonly #awaited = new IntegerColumn();

  add(thread: ThreadIndex, promises: PromiseRows, id: number): number {
    const row = this.nextRow();
    this.thread[row] = thread;
    this.id[row] = id;
    this.creator[row] = promises.creator[id];
    this.source[row] = promises.site[id];
    this.createdNs[row] = promises.createdNs[id];
    return row;
  }

  addAwait(task: number, row: number): void {
    this.#waiting.push(task);
    this.#awaited.push(row);
  }

  /** Must be the last call. */
  toTable(): PendingPromiseTable {
    freeColumn(this.id);
    return {
      ...viewColumns(
        this as PendingPromiseRows,
        'thread',
        'creator',
        'source',
        'createdNs',
        'owner',
        'needsEnd',
        'needsAny',
        'hasLostRace',
      ),
      needs: this.needs.drain(),
      awaits: { task: this.#waiting.drain(), promise: this.#awaited.drain() },
      reactions: this.reactions.take(),
      rowsById: this.rowsById,
    };
  }
}

export const noPendingPromises: PendingPromiseTable = new PendingPromiseRows().toTable();
