// Performance entries for measuring the page. Benchmarks depend on their names.

import type { FrameScheduler } from '../state/frameScheduler.ts';

export interface Timings {
  /** The time range or the rows have changed, so that the screen may be outdated. */
  moved(): void;
  /** The whole trace has been read. */
  indexed(): void;
  /** A tile has been painted. `sharp`: at full resolution. */
  painted(sharp: boolean, durationNs: number): void;
}

/**
 * Creates these performance entries:
 * - mark `timeline first frame`: the first lanes with their slices have been on screen for one frame, at any resolution
 * - mark `timeline indexed`: the whole trace has been read
 * - measure `timeline sharp`: from the last change of the time range or rows to the first frame at full resolution; only the latest is kept.
 *   Its `detail` is the duration of the trace in that frame
 */
export function createTimings(frames: FrameScheduler): Timings {
  let movedMs: number | null = 0;
  let isFirst = true;
  const markFirstFrame = (): void => void performance.mark('timeline first frame');
  return {
    moved() {
      movedMs = performance.now();
    },
    indexed: () => void performance.mark('timeline indexed'),
    painted(sharp, durationNs) {
      if (isFirst) frames.request(markFirstFrame);
      isFirst = false;
      if (!sharp || movedMs === null) return;
      performance.clearMeasures('timeline sharp');
      performance.measure('timeline sharp', { start: movedMs, end: performance.now(), detail: durationNs });
      movedMs = null;
    },
  };
}
