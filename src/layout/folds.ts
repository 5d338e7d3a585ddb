// Folded time: a time axis on which some stretches are shortened or widened. Only positions use it, so every duration stays true.
//
//     time     0 ──── 1 ════════════════ 9 ──── 10      the fold from 1 to 9 is shown as 0.5
//     folded   0 ──── 1 ═ 1.5 ──── 2.5

import type { Nanoseconds } from '../model/units.ts';
import { spanOf, type TimeWindow, wholeRun } from './timeWindow.ts';

export interface Fold extends TimeWindow {
  /**
   * A `pause` is between requests or tests, and a running server is `idle` after its last request.
   * The margins of a run and the columns of logical time are `undrawn`.
   */
  readonly kind: 'starting' | 'waiting' | 'pause' | 'idle' | 'undrawn';
  /** Its length in folded time. */
  readonly shownNs: Nanoseconds;
  /** Set if the time has no lane but is not known to be idle: `2,800 requests`, or `not recorded`. */
  readonly hides?: string;
}

/** `folds` are in order of time, and don't overlap. */
export function foldTime(folds: readonly Fold[], timeNs: Nanoseconds): Nanoseconds {
  let foldedNs = timeNs;
  for (const fold of folds) foldedNs -= (spanOf(fold) - fold.shownNs) * clampShare((timeNs - fold.fromNs) / spanOf(fold));
  return foldedNs;
}

export function unfoldTime(folds: readonly Fold[], foldedNs: Nanoseconds): Nanoseconds {
  let timeNs = foldedNs;
  for (const fold of folds) timeNs += (spanOf(fold) - fold.shownNs) * clampShare((timeNs - fold.fromNs) / fold.shownNs);
  return timeNs;
}

export function foldWindow(folds: readonly Fold[], { fromNs, toNs }: TimeWindow): TimeWindow {
  return { fromNs: foldTime(folds, fromNs), toNs: foldTime(folds, toNs) };
}

export function unfoldWindow(folds: readonly Fold[], { fromNs, toNs }: TimeWindow): TimeWindow {
  return { fromNs: unfoldTime(folds, fromNs), toNs: unfoldTime(folds, toNs) };
}

/** Shortens the margins around the run as much as the run itself. Beside a long fold, they would take all of the width. */
export function withMargins(folds: readonly Fold[], durationNs: Nanoseconds): readonly Fold[] {
  if (folds.length === 0) return folds;
  const { fromNs, toNs } = wholeRun(durationNs);
  const margin = { kind: 'undrawn', shownNs: -wholeRun(foldTime(folds, durationNs)).fromNs } as const;
  return [{ ...margin, fromNs, toNs: 0 }, ...folds, { ...margin, fromNs: durationNs, toNs }];
}

export function foldAt(folds: readonly Fold[], timeNs: Nanoseconds): Fold | undefined {
  return folds.find(({ kind, fromNs, toNs }) => kind !== 'undrawn' && timeNs >= fromNs && timeNs < toNs);
}

function clampShare(share: number): number {
  return Math.min(1, Math.max(0, share));
}
