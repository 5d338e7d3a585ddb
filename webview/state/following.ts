// Follows a live trace: keeps the latest events at the right edge until the user navigates elsewhere.

import type { Nanoseconds } from '../../src/model/units.ts';
import { spanOf, type TimeWindow, wholeRun, windowFrom } from './timeWindow.ts';

/** Shows the whole run up to this duration, then only its last part. */
const maxFullRunNs = 10e9;

export interface Following {
  readonly isActive: boolean;
  /** Keeps the length of `window`, or continues to show the whole run if `window` does. */
  start(window: TimeWindow, bounds: TimeWindow): void;
  stop(): void;
  /** The time range to show when the run has reached this duration. A run that has ended is shown from the start of its work. */
  windowFor(durationNs: Nanoseconds, workStartNs?: Nanoseconds, hasEnded?: boolean): TimeWindow;
}

export function createFollowing(isActive: boolean): Following {
  let following = isActive;
  /** Length of the visible range; null shows the whole run up to {@link maxFullRunNs}. */
  let spanNs: Nanoseconds | null = null;
  return {
    get isActive() {
      return following;
    },
    start(window, bounds) {
      following = true;
      spanNs = spanOf(window) >= spanOf(bounds) * 0.99 ? null : spanOf(window);
    },
    stop() {
      following = false;
    },
    windowFor(durationNs, workStartNs = 0, hasEnded = false) {
      const whole = windowFrom(workStartNs, wholeRun(durationNs));
      const span = spanNs ?? (hasEnded ? Infinity : maxFullRunNs);
      return span >= spanOf(whole) ? whole : { fromNs: whole.toNs - span, toNs: whole.toNs };
    },
  };
}
