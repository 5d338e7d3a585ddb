// Fills intervals of a tile on whole pixels. Neighbors become one rectangle, which is faster and has no seams.

import type { Tile } from '../../src/layout/geometry.ts';
import { barHeightOf, isRowVisible, middleOf, type Scale, xOf } from './scale.ts';

interface BarStyle {
  styleOf(hue: number): string | CanvasPattern;
  /** Skips the intervals for which this is 0. */
  readonly only?: Uint8Array;
  /** Centered in the bar of the row. By default, the whole bar. */
  readonly height?: number;
}

/** Each is at least one pixel wide, so that users notice it and can zoom in. */
export function fillBars(ctx: CanvasRenderingContext2D, bars: Tile['calls'], originNs: number, scale: Scale, style: BarStyle): void {
  const { from, to, row, hue } = bars;
  const { only } = style;
  const pixelOf = (offsetNs: number): number => Math.round(xOf(scale, originNs + offsetNs));
  for (let i = 0, color = -1; i < from.length; i++) {
    const left = pixelOf(from[i]);
    let right = Math.max(left + 1, pixelOf(to[i]));
    if (only?.[i] === 0 || right < 0 || left > scale.width || !isRowVisible(scale, row[i])) continue;
    while (row[i + 1] === row[i] && hue[i + 1] === hue[i] && only?.[i + 1] !== 0 && from[i + 1] >= from[i] && pixelOf(from[i + 1]) <= right)
      right = Math.max(right, pixelOf(to[++i]));
    if (hue[i] !== color) ctx.fillStyle = style.styleOf(hue[i]);
    color = hue[i];
    const height = style.height ?? barHeightOf(scale, row[i]);
    ctx.fillRect(
      Math.max(0, left),
      Math.floor(middleOf(scale, row[i]) - height / 2),
      Math.min(right, scale.width) - Math.max(0, left),
      height,
    );
  }
}
