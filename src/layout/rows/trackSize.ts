// The heights of rows and of their tracks.

import { normalSize, type RowSize } from './rowBuilder.ts';

export const lowSize: RowSize = { height: 24, barTop: 5, barHeight: 13 };
/** The chart is above the bar, on which all calls are merged. */
export const chartSize: RowSize = { height: 36, barTop: 27, barHeight: 5 };
export const lowChartSize: RowSize = { height: 24, barTop: 18, barHeight: 4 };
export const tallChartSize: RowSize = { height: 72, barTop: 58, barHeight: 10 };

const gap = 1;
/** The least distance between tracks. Those of a tall view have room for labels. */
export const pitches = { low: 3, normal: 4, expanded: 8, tall: 16 } as const;

/** The first and the last track include the margins of the row, which grows only if the tracks would be too thin to click. */
export function trackSize(track: number, count: number, minPitch: number, row: RowSize = normalSize): RowSize {
  const pitch = Math.max(minPitch, Math.floor((row.barHeight + gap) / count));
  const barTop = track === 0 ? row.barTop : 0;
  const below = track === count - 1 ? Math.max(row.barTop, row.height - row.barTop - count * pitch) : 0;
  return { height: barTop + pitch + below, barTop, barHeight: pitch - gap };
}
