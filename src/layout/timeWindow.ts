// The visible time range: pure functions to zoom, pan and fit it.

import type { Nanoseconds } from '../model/units.ts';

export interface TimeWindow {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

/** Zooming in further shows nothing new, because the resolution of the recorded times is lower. */
const minSpanNs = 200;

export function spanOf(window: TimeWindow): Nanoseconds {
  return window.toNs - window.fromNs;
}

/** The position of a time in `window`: 0 at its start, 1 at its end. */
export function fractionAt(window: TimeWindow, timeNs: Nanoseconds): number {
  return (timeNs - window.fromNs) / spanOf(window);
}

/** The whole run, with a margin of 1 % at both ends. */
export function wholeRun(durationNs: Nanoseconds): TimeWindow {
  const length = Math.max(durationNs, minSpanNs);
  return { fromNs: -length * 0.01, toNs: length * 1.01 };
}

/** The rest of `bounds` from shortly before `startNs`. */
export function windowFrom(startNs: Nanoseconds, bounds: TimeWindow): TimeWindow {
  return { fromNs: Math.max(bounds.fromNs, startNs - (bounds.toNs - startNs) * 0.08), toNs: bounds.toNs };
}

/** Moves and, if necessary, shortens `window` so that it lies within `bounds`. */
export function clampWindow(window: TimeWindow, bounds: TimeWindow): TimeWindow {
  const span = Math.min(Math.max(spanOf(window), minSpanNs), spanOf(bounds));
  const middle = (window.fromNs + window.toNs) / 2;
  const fromNs = Math.min(Math.max(middle - span / 2, bounds.fromNs), bounds.toNs - span);
  return { fromNs, toNs: fromNs + span };
}

/** Scales by `factor` (below 1 zooms in) and keeps `atNs` at the same position on screen. */
export function zoomAround(window: TimeWindow, atNs: Nanoseconds, factor: number, bounds: TimeWindow): TimeWindow {
  const span = Math.min(Math.max(spanOf(window) * factor, minSpanNs), spanOf(bounds));
  const fraction = (atNs - window.fromNs) / spanOf(window);
  const fromNs = atNs - fraction * span;
  return clampWindow({ fromNs, toNs: fromNs + span }, bounds);
}

export function panBy(window: TimeWindow, byNs: Nanoseconds, bounds: TimeWindow): TimeWindow {
  return clampWindow({ fromNs: window.fromNs + byNs, toNs: window.toNs + byNs }, bounds);
}

/** The interval with a margin of a tenth of its length on either side. */
export function fitInterval(interval: TimeWindow, bounds: TimeWindow): TimeWindow {
  const margin = Math.max(spanOf(interval) * 0.1, minSpanNs);
  return clampWindow({ fromNs: interval.fromNs - margin, toNs: interval.toNs + margin }, bounds);
}

/** Moves `window` so that `interval` is visible, without zooming. Returns the same object if it already is. */
export function revealInterval(window: TimeWindow, interval: TimeWindow, bounds: TimeWindow): TimeWindow {
  const isVisible = interval.fromNs >= window.fromNs && interval.toNs <= window.toNs;
  if (isVisible) return window;
  const span = spanOf(window);
  if (spanOf(interval) > span * 0.9) {
    // Too long to fit: show its start.
    const isStartVisible = interval.fromNs >= window.fromNs && interval.fromNs < window.fromNs + span * 0.9;
    if (isStartVisible) return window;
    return clampWindow({ fromNs: interval.fromNs - span * 0.1, toNs: interval.fromNs + span * 0.9 }, bounds);
  }
  const middle = (interval.fromNs + interval.toNs) / 2;
  return clampWindow({ fromNs: middle - span / 2, toNs: middle + span / 2 }, bounds);
}

/** The time shown around an event, which has no length. */
const eventContextNs = 50e6;

/** Like {@link revealInterval}, but zooms if the interval does not fit, or fills less than a tenth of `window`. */
export function zoomToInterval(window: TimeWindow, interval: TimeWindow, bounds: TimeWindow): TimeWindow {
  if (spanOf(interval) > spanOf(window)) return fitInterval(interval, bounds);
  const margin = spanOf(interval) || eventContextNs;
  if (margin >= spanOf(window) / 10) return revealInterval(window, interval, bounds);
  return clampWindow({ fromNs: interval.fromNs - margin, toNs: interval.toNs + margin }, bounds);
}

/** Interpolates between two time ranges, for animation. `progress` goes from 0 to 1. */
export function blendWindows(from: TimeWindow, to: TimeWindow, progress: number): TimeWindow {
  return {
    fromNs: from.fromNs + (to.fromNs - from.fromNs) * progress,
    toNs: from.toNs + (to.toNs - from.toNs) * progress,
  };
}
