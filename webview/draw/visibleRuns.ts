// Finds the intervals of a tile that are on screen, which are a small part of all.

import type { Bars } from '../../src/layout/geometry.ts';
import { countBefore } from '../../src/model/columns/binarySearch.ts';
import { isRowVisible, type Scale } from './scale.ts';

/** Consecutive intervals [first, end) with the same row and hue, in order of their starts and of their ends. */
interface BarRun {
  readonly first: number;
  readonly end: number;
}

const runsOfBars = new WeakMap<Bars, readonly BarRun[]>();

export function visibleRuns(bars: Bars, originNs: number, scale: Scale): readonly BarRun[] {
  return runsInTime(bars, originNs, scale).filter(({ first }) => isRowVisible(scale, bars.row[first]));
}

/** On all rows, with a margin of a pixel. O(intervals) for the first frame of a tile, then O(runs × log intervals). */
export function runsInTime(bars: Bars, originNs: number, scale: Scale): readonly BarRun[] {
  const { from, to } = bars;
  const startNs = scale.fromNs - originNs - scale.nsPerPixel;
  const endNs = startNs + (scale.width + 2) * scale.nsPerPixel;
  const runs = runsOfBars.get(bars) ?? findRuns(bars);
  runsOfBars.set(bars, runs);
  return runs
    .map(({ first, end }) => ({
      first: first + countBefore(end - first, (at) => to[first + at] < startNs),
      end: first + countBefore(end - first, (at) => from[first + at] <= endNs),
    }))
    .filter(({ first, end }) => first < end);
}

function findRuns({ from, to, row, hue }: Bars): readonly BarRun[] {
  const runs: BarRun[] = [];
  for (let first = 0, end = 1; end <= row.length; end++) {
    if (end < row.length && row[end] === row[first] && hue[end] === hue[first] && from[end] >= from[end - 1] && to[end] >= to[end - 1])
      continue;
    runs.push({ first, end });
    first = end;
  }
  return runs;
}
