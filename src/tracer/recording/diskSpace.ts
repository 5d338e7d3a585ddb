// Decides whether a run may take more of its disk, which the program needs too.

import { preserveStatValues } from '../base/fstatUnobserved.ts';
import { statfsSync } from '../base/originalFs.ts';
import { listSegments } from './recordingPolicy.ts';

/**
 * The share of the space that would be free without the run. The trace file is a copy of the segments, so both together take less than
 * half.
 */
const maxShare = 0.24;
/** Adding up the files of a run takes a few milliseconds, so a thread checks again only after it has written so much. */
const maxAllowanceBytes = 16 << 20;
/** Other threads take from the same space meanwhile. */
const expectedThreads = 8;

export class DiskSpace {
  readonly #folder: string;
  /** What this thread may take without another check. */
  #allowanceBytes = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** @throws an error with the code ENOSPC if the run has had its share */
  take(bytes: number): void {
    if (bytes > this.#allowanceBytes) {
      const leftBytes = this.#measureLeftBytes();
      if (bytes > leftBytes) throw Object.assign(new Error('The disk has too little free space.'), { code: 'ENOSPC' });
      this.#allowanceBytes = bytes + Math.min(maxAllowanceBytes, (leftBytes - bytes) / expectedThreads);
    }
    this.#allowanceBytes -= bytes;
  }

  /** Infinite if the size of the disk is unknown. A full disk then still fails the write. */
  #measureLeftBytes(): number {
    try {
      const { blocks, bavail, bsize } = statfsSync(this.#folder);
      if (blocks === 0) return Infinity;
      const takenBytes = preserveStatValues(() => listSegments(this.#folder)).reduce((sum, { bytes }) => sum + bytes, 0);
      return (bavail * bsize + takenBytes) * maxShare - takenBytes;
    } catch {
      return Infinity;
    }
  }
}
