// The shared buffers in the messages that one thread has sent.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { storedId } from './wakeRows.ts';

export class SentBuffers {
  /** By message: its row in the thread's message operations, and the index of its first id. */
  readonly #rows = new IntegerColumn();
  readonly #starts = new IntegerColumn();
  readonly #ids = new IntegerColumn();

  /** Call it with ascending rows. An id of 0 means that there may be other buffers. */
  add(row: number, ids: readonly number[]): void {
    this.#rows.push(row);
    this.#starts.push(this.#ids.length);
    for (const id of ids) this.#ids.push(storedId(id));
  }

  /** Visits the ids of the buffers in a message. O(log messages + ids). */
  visit(row: number, visitor: (id: number) => void): void {
    const { length } = this.#rows;
    const message = countBefore(length, (at) => this.#rows.at(at) < row);
    if (message === length || this.#rows.at(message) !== row) return;
    const end = message + 1 < length ? this.#starts.at(message + 1) : this.#ids.length;
    for (let at = this.#starts.at(message); at < end; at++) visitor(this.#ids.at(at));
  }
}
