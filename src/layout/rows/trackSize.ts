// Divides the height of a row among its tracks.

import { normalSize, type RowSize } from './rowBuilder.ts';

const gap = 1;
const minPitch = 4;

/** The first and the last track include the margins of the row, which grows only if the tracks would be too thin to click. */
export function trackSize(track: number, count: number): RowSize {
  const pitch = Math.max(minPitch, Math.floor((normalSize.barHeight + gap) / count));
  const barTop = track === 0 ? normalSize.barTop : 0;
  const below = track === count - 1 ? Math.max(normalSize.barTop, normalSize.height - normalSize.barTop - count * pitch) : 0;
  return { height: barTop + pitch + below, barTop, barHeight: pitch - gap };
}
