// Notifies views of changes to a live trace, rarely enough that their updates leave time for other work.

import type { TraceChange } from '../../protocol/liveSource.ts';

/** A view that is behind, or paused, needs changes only for its status bar. */
const delayMs = 1000;

type Listener = (change: TraceChange) => void;

export interface Timing {
  nowMs(): number;
  /** Calls `work` once, after the delay. */
  later(delayMs: number, work: () => void): void;
  /** Resolves after pending requests and timers have run. */
  pause(): Promise<void>;
}

/** Minimum interval between notifications. Half of the 100 ms in which an event should appear on screen. */
const minIntervalMs = 50;
/** Minimum interval if only machine metrics have changed, because they change even while the program is idle. */
const minSampleIntervalMs = 1000;
/** Maximum share of time that view updates may take. If updates are expensive, views are notified less often. */
const maxShare = 1 / 2;

export class ChangeNotifier {
  readonly #timing: Timing;
  readonly #describe: () => TraceChange;
  readonly #listeners = new Set<(change: TraceChange) => void>();
  #live = true;
  #isScheduled = false;
  /** Whether {@link notifyAfter} has a pending timer. */
  #isDelayedPending = false;
  #notBeforeMs = Number.NEGATIVE_INFINITY;
  #lastNotifiedMs = Number.NEGATIVE_INFINITY;
  /** Time spent on view updates since the last notification. */
  #spentMs = 0;

  /** `describe` returns the current state of the recording. */
  constructor(timing: Timing, describe: () => TraceChange) {
    this.#timing = timing;
    this.#describe = describe;
  }

  /** Returns a function that unsubscribes. */
  subscribe(onChange: (change: TraceChange) => void, loadedGeneration: () => number): () => void {
    const listener: typeof onChange = paceChanges(
      (change) => this.#listeners.has(listener) && onChange(change),
      loadedGeneration,
      this.#timing,
    );
    this.#listeners.add(listener);
    // Late subscribers are notified of the end, too.
    if (!this.#live && !this.#isScheduled) this.#timing.later(0, () => this.#listeners.has(listener) && listener(this.#describe()));
    return () => void this.#listeners.delete(listener);
  }

  /** Whether views should be notified although only machine metrics have changed. */
  get isSampleUpdateDue(): boolean {
    return this.#timing.nowMs() >= this.#lastNotifiedMs + minSampleIntervalMs;
  }

  notify(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#notifyWhenDue();
  }

  /** Sends the last notification without delay. */
  end(): void {
    this.#live = false;
    this.notify();
  }

  /** Calls `change` after a delay, because data that is not up to date yet will be, even if no new records arrive. */
  notifyAfter(delayMs: number, change: () => void): void {
    if (this.#isDelayedPending) return;
    this.#isDelayedPending = true;
    this.#timing.later(delayMs, () => {
      this.#isDelayedPending = false;
      if (this.#live) change();
    });
  }

  /** Runs a part of a view update and delays the next notification according to the time it took. */
  measureUpdate<Result>(work: () => Result): Result {
    const startMs = this.#timing.nowMs();
    const result = work();
    const endMs = this.#timing.nowMs();
    this.#spentMs += endMs - startMs;
    this.#notBeforeMs = Math.max(this.#notBeforeMs, endMs + this.#spentMs * (1 / maxShare - 1));
    return result;
  }

  /** Checks again when the timer fires, because updates may have moved the time further. */
  #notifyWhenDue(): void {
    const delayMs = this.#notBeforeMs - this.#timing.nowMs();
    this.#timing.later(this.#live ? Math.max(0, delayMs) : 0, () => {
      if (this.#live && this.#notBeforeMs > this.#timing.nowMs()) {
        this.#notifyWhenDue();
        return;
      }
      this.#isScheduled = false;
      this.#spentMs = 0;
      this.#lastNotifiedMs = this.#timing.nowMs();
      this.#notBeforeMs = this.#lastNotifiedMs + minIntervalMs;
      const change = this.#describe();
      for (const listener of this.#listeners) listener(change);
    });
  }
}

/**
 * Delays and combines changes while the view has not loaded the last one that it was notified of. Otherwise, they pile up on the way to a
 * slow view, and its responses arrive later and later.
 */
function paceChanges(
  listener: Listener,
  loadedGeneration: () => number,
  timing: { later(delayMs: number, work: () => void): void },
): Listener {
  let notified = 0;
  let delayed: TraceChange | null = null;
  const notify = (change: TraceChange): void => {
    delayed = null;
    notified = change.generation;
    listener(change);
  };
  return (change) => {
    if (!change.live || loadedGeneration() >= notified) return notify(change);
    const hasTimer = delayed !== null;
    delayed = change;
    if (!hasTimer) timing.later(delayMs, () => delayed !== null && notify(delayed));
  };
}
