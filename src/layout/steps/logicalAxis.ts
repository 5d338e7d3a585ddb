// Builds an axis on which given intervals are at least as wide as they need, and all other time takes almost no room.
//
//     real time    a: 0 ─ 1    b: 1 ─ 2                  c: 900 ─ 901
//     needs        40          70                        40
//     x            0 ───── 40 ────────── 110 ─ 112 ───── 152
//
// A later time always has a greater position. So intervals that overlapped still overlap, and no arrow points backward.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Fold } from '../folds.ts';
import { foldedNsPerX } from './stepPicture.ts';

export interface Need extends TimeRange {
  readonly width: number;
}

interface LogicalAxis {
  readonly width: number;
  readonly folds: readonly Fold[];
  xOf(timeNs: Nanoseconds): number;
}

/** Between two times that no interval keeps apart. */
const minGap = 1;
/** The view of a live run can reach beyond the run's end, and that time takes no room either. */
const beyondNs = 1e12;

/** All intervals have a length, and none starts before 0. O(n log n). */
export function createLogicalAxis(needs: readonly Need[]): LogicalAxis {
  const times = [...new Set([0, ...needs.flatMap(({ fromNs, toNs }) => [fromNs, toNs])])].sort((a, b) => a - b);
  const positionOf = (timeNs: Nanoseconds): number => countBefore(times.length, (at) => times[at] < timeNs);
  const needsByEnd = Map.groupBy(needs, ({ toNs }) => toNs);
  const xs = [0];
  for (const timeNs of times.slice(1)) {
    const ending = needsByEnd.get(timeNs) ?? [];
    xs.push(ending.reduce((x, { fromNs, width }) => Math.max(x, xs[positionOf(fromNs)] + width), xs.at(-1)! + minGap));
  }
  const foldOf = (fromNs: Nanoseconds, toNs: Nanoseconds, width: number): Fold => ({
    kind: 'undrawn',
    fromNs,
    toNs,
    shownNs: width * foldedNsPerX,
  });
  const inner = times.slice(1).map((toNs, at) => foldOf(times[at], toNs, xs[at + 1] - xs[at]));
  const endNs = times.at(-1)!;
  return {
    width: xs.at(-1)!,
    folds: [foldOf(-beyondNs, 0, minGap), ...inner, foldOf(endNs, endNs + beyondNs, minGap)],
    xOf(timeNs) {
      const next = positionOf(timeNs);
      if (next === 0 || next === times.length) return xs[Math.min(next, xs.length - 1)];
      const share = (timeNs - times[next - 1]) / (times[next] - times[next - 1]);
      return xs[next - 1] + share * (xs[next] - xs[next - 1]);
    },
  };
}
