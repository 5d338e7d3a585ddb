// Collects the names of the messages that one thread has sent, within limits that bound the memory for a damaged trace.

import { entryOf } from '../../model/entryOf.ts';
import { maxNameLength, maxNamesPerWrite } from '../../model/trace/nodes.ts';
import type { NamedPart } from './messageOperations.ts';

/** More than the tracer accepts in a thread. */
const maxDistinctNames = 1000;

export class SendNames {
  /** By row. */
  readonly names: string[] = [];
  /** By row: the further messages of a write that holds several. */
  readonly parts: Map<number, NamedPart[]> = new Map();
  readonly #distinct = new Set<string>();
  #partCount = 0;

  get partCount(): number {
    return this.#partCount;
  }

  /** Names the send or write in `row`, which has `bytes` bytes. With an `end` other than 0, only its message that ends there. */
  add(row: number, bytes: number, name: string, end: number): void {
    const parts = this.parts.get(row);
    if (name === '' || name.length > maxNameLength || parts?.length === maxNamesPerWrite) return;
    if (this.#distinct.size < maxDistinctNames) this.#distinct.add(name);
    else if (!this.#distinct.has(name)) return;
    if (end === 0) {
      // An array with large holes would become a dictionary.
      while (this.names.length < row) this.names.push('');
      this.names[row] = name;
    } else if (end < bytes && end > (parts?.at(-1)?.end ?? 0)) {
      entryOf(this.parts, row, () => []).push({ name, end });
      this.#partCount++;
    }
  }
}
