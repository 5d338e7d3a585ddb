// Folds the pauses between requests or tests, so that the whole run fits the view however long it has been idle.
//
//     time     ──── 6 s ────█─█──── 3 s ────███──────── 40 s ────────
//     folded   ┊┊█─█┊┊███┊┊
//
// The width of a fold follows from the time that the requests have taken. So the picture holds still while the last pause grows.

import type { Fold } from '../../layout/folds.ts';
import type { Interval } from '../../layout/threads/threadGeometry.ts';
import { mergeLives } from '../../layout/threads/threadLives.ts';
import type { Nanoseconds } from '../../model/units.ts';

/** Of the time of all requests: the width of one fold, and that of all folds together. */
const foldShare = 1 / 9;
const allFoldsShare = 1;
/** Each end of a pause stays unfolded for this part of a fold's width, so that short bars stay apart from the fold. */
const edgeShare = 1 / 4;
/** A pause is folded if it is this many times as long as its fold. */
const minShortening = 3;
/** Under load, a fold between every two requests would leave no axis to read. */
const minPauseNs = 100e6;
/** A test that is skipped takes no time. */
const minBusyNs = 1e5;

export function widthOfFolds(lives: readonly Interval[]): Nanoseconds {
  const bursts = mergeLives(lives, minPauseNs);
  const busyNs = bursts.reduce((sum, { from, to }) => sum + to - from, 0);
  return Math.max(minBusyNs, busyNs) * Math.min(foldShare, allFoldsShare / (bursts.length + 1));
}

/** In order of time. `lastKind`: that of the pause after the last request. */
export function foldPauses(lives: readonly Interval[], endNs: Nanoseconds, shownNs: Nanoseconds, lastKind: Fold['kind']): readonly Fold[] {
  const edgeNs = shownNs * edgeShare;
  const busy = mergeLives(lives, minPauseNs);
  const starts = [0, ...busy.map(({ to }) => to + edgeNs)];
  return starts.flatMap((fromNs, at): Fold[] => {
    const isLast = at === busy.length;
    const toNs = isLast ? endNs : busy[at].from - edgeNs;
    // The first and the last pause always fold. The first can hide requests without a lane, and the last one grows.
    const minNs = isLast || at === 0 ? shownNs : shownNs * minShortening;
    return toNs - fromNs > minNs ? [{ kind: isLast ? lastKind : 'pause', fromNs, toNs, shownNs }] : [];
  });
}
