// Finds out when the threads of killed processes ended, because these can't record it.

import { type SegmentName, samplerPid, segmentFileName } from '../../model/contract/launch.ts';

export class KilledThreads {
  /** By thread, because the system reuses pids. */
  readonly #ends = new Map<string, number>();

  /** To be called repeatedly. `isKilled`: whether the process with this pid has ended. O(segments). */
  look(segments: readonly SegmentName[], nowNs: number, isKilled: (pid: number) => boolean): void {
    const ended = new Set([...new Set(segments.map(({ pid }) => pid))].filter((pid) => pid !== samplerPid && isKilled(pid)));
    for (const segment of segments) {
      const key = keyOf(segment);
      if (ended.has(segment.pid) && !this.#ends.has(key)) this.#ends.set(key, nowNs);
    }
  }

  /** Returns the time of the first {@link look} after the end of the process; undefined if it was still running. */
  endOf(thread: SegmentName): number | undefined {
    return this.#ends.get(keyOf(thread));
  }
}

function keyOf(thread: SegmentName): string {
  return segmentFileName({ ...thread, fileIndex: 0 });
}
