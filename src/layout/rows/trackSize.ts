// The heights of rows and of their tracks.

import { normalSize, type RowSize } from './rowBuilder.ts';

export const lowSize: RowSize = { height: 24, barTop: 5, barHeight: 13 };
/** The chart is above the bar, on which all calls are merged. */
export const chartSize: RowSize = { height: 36, barTop: 27, barHeight: 5 };

const gap = 1;
const minPitch = 4;
const expandedPitch = 8;

/** The first and the last track include the margins of the row, which grows only if the tracks would be too thin to click. */
export function trackSize(track: number, count: number, isExpanded: boolean): RowSize {
  const pitch = Math.max(isExpanded ? expandedPitch : minPitch, Math.floor((normalSize.barHeight + gap) / count));
  const barTop = track === 0 ? normalSize.barTop : 0;
  const below = track === count - 1 ? Math.max(normalSize.barTop, normalSize.height - normalSize.barTop - count * pitch) : 0;
  return { height: barTop + pitch + below, barTop, barHeight: pitch - gap };
}
