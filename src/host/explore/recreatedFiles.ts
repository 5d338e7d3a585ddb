// Finds the paths that have synced data before and after a turn, but are missing in between, as with `unlinkSync` and `writeFileSync`.

import type { BigIntStats } from 'node:fs';
import { dirname } from 'node:path';
import { listFiles, statusOf } from './scratchFiles.ts';

export class RecreatedFiles {
  readonly #hasSyncedData: (stats: BigIntStats) => boolean;
  /** The paths of synced files from earlier turns, which a change in this turn may have removed. */
  readonly #endangered = new Set<string>();
  /** The paths of files and folders that were missing at some time in this turn. An atomic replacement never gets here. */
  readonly #missing = new Set<string>();

  constructor(hasSyncedData: (stats: BigIntStats) => boolean) {
    this.#hasSyncedData = hasSyncedData;
  }

  /** To be called before the entry at `path` is created, replaced or removed. O(entries below it). */
  beforeNameChange(path: string): void {
    if (statusOf(path) === undefined) this.#missing.add(path);
    for (const { stats, paths } of listFiles([path]).values())
      for (const each of paths) if (this.#hasSyncedData(stats) && !this.#wasMissing(each)) this.#endangered.add(each);
  }

  /** Leaves out a file whose new content is not synced yet, because a simulated power cut can still show its loss. */
  endTurn(): readonly string[] {
    const recreated = [...this.#endangered].filter((path) => {
      const stats = this.#wasMissing(path) ? statusOf(path) : undefined;
      return stats?.isFile() === true && this.#hasSyncedData(stats);
    });
    this.#endangered.clear();
    this.#missing.clear();
    return recreated;
  }

  #wasMissing(path: string): boolean {
    return this.#missing.has(path) || (dirname(path) !== path && this.#wasMissing(dirname(path)));
  }
}
