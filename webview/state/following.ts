// Follows a live trace: keeps the last activity near the right edge until the user navigates elsewhere.

import { foldWindow } from '../../src/layout/folds.ts';
import type { SwimLanes } from '../../src/layout/rows/rowLayout.ts';
import { fitInterval, spanOf, type TimeWindow, wholeRun, windowFrom } from '../../src/layout/timeWindow.ts';
import type { Nanoseconds } from '../../src/model/units.ts';
import type { TraceChange } from '../../src/protocol/liveSource.ts';
import type { Minimap, Overview } from '../../src/protocol/timelineSource.ts';

/** Shows the whole run up to this duration, then only its last part. */
const maxFullRunNs = 10e9;

/** Of the visible range: the idle time that it shows after the last activity. */
const idleShare = 0.2;

/** State of a live trace, as the toolbar and the status bar show it. */
export interface LiveState {
  /** True while the program runs. */
  readonly live: boolean;
  /** The user has paused live updates. An update that had already started is still applied. */
  readonly paused: boolean;
  /** The latest change, even if updates are paused. */
  readonly change: TraceChange;
}

export interface FollowedRun {
  readonly overview: Pick<Overview, 'durationNs' | 'ended' | 'declared'>;
  readonly minimap: Pick<Minimap, 'workStartNs' | 'lastActiveNs'>;
}

export class Following {
  isActive: boolean;
  /** Length of the visible range; null shows the whole run up to {@link maxFullRunNs}. */
  #spanNs: Nanoseconds | null = null;

  constructor(isActive: boolean) {
    this.isActive = isActive;
  }

  /** Keeps the length of `window`, or continues to show the whole run if `window` does. */
  start(window: TimeWindow, bounds: TimeWindow): void {
    this.isActive = true;
    this.#spanNs = spanOf(window) >= spanOf(bounds) * 0.99 ? null : spanOf(window);
  }

  /** The time range to show. Unless the user has chosen a length, a run that has ended is shown from the start of its work, or as it has declared. */
  windowFor({ overview: { durationNs, ended, declared }, minimap }: FollowedRun, lanes: SwimLanes | null = null): TimeWindow {
    if (this.#spanNs === null && ended !== null && declared?.range) return fitInterval(declared.range, wholeRun(durationNs));
    const whole = windowFrom(minimap.workStartNs, wholeRun(durationNs));
    // The lanes of requests and tests fold all that is before the first of them.
    const isShort = lanes?.activities !== undefined || spanOf(foldWindow(lanes?.folds ?? [], whole)) <= maxFullRunNs;
    const span = this.#spanNs ?? (ended !== null || isShort ? Infinity : maxFullRunNs);
    if (span >= spanOf(whole)) return whole;
    const afterActivityNs = (minimap.lastActiveNs ?? durationNs) + span * idleShare;
    const toNs = Math.max(whole.fromNs + span, Math.min(whole.toNs, afterActivityNs));
    return { fromNs: toNs - span, toNs };
  }
}
