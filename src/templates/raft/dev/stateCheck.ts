// Compares the states that the machines of a cluster have after each entry.
//
// Server a reports the hashes x, y, z for the entries 1 to 3, and server b later reports x, q, r. They differ after entry 2.
// Only reports on the same entry are compared, so a server may lag, skip entries with a snapshot, or repeat them after a restart.

import type { StateReport } from '../src/devReports.ts';

export class StateCheck {
  /** By the index of an entry. */
  readonly #firstReports = new Map<number, { readonly id: string; readonly hash: string }>();
  /** By the id of a server. */
  readonly #lastIndexes = new Map<string, number>();

  /** The last entry that any server has executed. */
  get lastIndex(): number {
    return Math.max(0, ...this.#lastIndexes.values());
  }

  lastIndexOf(id: string): number {
    return this.#lastIndexes.get(id) ?? 0;
  }

  /** Returns the text of an error if another state was reported for this entry. */
  add(id: string, { index, entry, hash }: StateReport): string | undefined {
    this.#lastIndexes.set(id, Math.max(index, this.lastIndexOf(id)));
    const first = this.#firstReports.get(index) ?? { id, hash };
    this.#firstReports.set(index, first);
    if (first.hash === hash) return undefined;
    const servers = first.id === id ? `server ${id} before and after its restart` : `servers ${[first.id, id].sort().join(' and ')}`;
    const advice = 'Use no clock, random number or I/O in the machine. Check that read changes nothing, and that restore loses nothing.';
    return `The states of ${servers} differ after entry ${index}, ${entry}.\n${advice}`;
  }
}
