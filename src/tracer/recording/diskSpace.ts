// Decides whether a run may take more of its disk, which the program needs too.

import { preserveStatValues } from '../base/fstatUnobserved.ts';
import { statfsSync } from '../base/originalFs.ts';
import { frameBytes } from './frameWriter.ts';
import { listSegments } from './recordingPolicy.ts';

/**
 * The share of the space that would be free without the run. The trace file is a copy of the segments, so both together take less than
 * half.
 */
const maxShare = 0.22;
/** Adding up the files of a run takes a few milliseconds, so a thread checks again only after it has written so much. */
const maxAllowanceBytes = 16 << 20;
/** Other threads take from the same space meanwhile, so each one counts only on its part of what is left. */
const expectedThreads = 32;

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
      const ownBytes = leftBytes / expectedThreads;
      // A thread that gets no window of the file continues with single frames.
      const isGranted = bytes <= ownBytes || (bytes <= 2 * frameBytes && 2 * bytes <= leftBytes);
      if (!isGranted) throw Object.assign(new Error('The disk has too little free space.'), { code: 'ENOSPC' });
      this.#allowanceBytes = Math.max(bytes, Math.min(maxAllowanceBytes, ownBytes));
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
