// Fills intervals of a tile on whole pixels. Neighbors become one rectangle, which is faster and has no seams.

import type { Tile } from '../../src/layout/geometry.ts';
import { barHeightOf, middleOf, type Scale } from './scale.ts';
import { visibleRuns } from './visibleRuns.ts';

interface BarStyle {
  styleOf(hue: number): string | CanvasPattern;
  /** Skips the intervals for which this is 0. */
  readonly only?: Uint8Array;
  /** Skips the intervals that are shorter. */
  readonly minNs?: number;
  /** Centered in the bar of the row. By default, the whole bar. */
  readonly height?: number;
}

/** Each is at least one pixel wide, so that users notice it and can zoom in. */
export function fillBars(ctx: CanvasRenderingContext2D, bars: Tile['calls'], originNs: number, scale: Scale, style: BarStyle): void {
  const { from, to, row, hue } = bars;
  const { only, minNs = 0 } = style;
  const { width, nsPerPixel } = scale;
  const startNs = scale.fromNs - originNs;
  let color = -1;
  for (const { first, end } of visibleRuns(bars, originNs, scale)) {
    if (hue[first] !== color) ctx.fillStyle = style.styleOf(hue[first]);
    color = hue[first];
    const height = style.height ?? barHeightOf(scale, row[first]);
    const top = Math.floor(middleOf(scale, row[first]) - height / 2);
    let left = 0;
    let right = 0;
    for (let i = first; i < end; i++) {
      if (only?.[i] === 0 || to[i] - from[i] < minNs) continue;
      const next = Math.round((from[i] - startNs) / nsPerPixel);
      if (next > right) {
        if (right > left) ctx.fillRect(left, top, right - left, height);
        left = next;
      }
      right = Math.min(width, Math.max(right, next + 1, Math.round((to[i] - startNs) / nsPerPixel)));
    }
    if (right > left) ctx.fillRect(left, top, right - left, height);
  }
}
