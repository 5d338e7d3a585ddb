// Draws slices: strong where the task itself runs, weaker in its calls, and with a red outline if it fails.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { fillBars } from './fillBars.ts';
import { barHeightOf, barTopOf, type Scale, xOf } from './scale.ts';

export function drawSlices(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  fillBars(ctx, tile.slices, tile.originNs, scale, { styleOf: (hue) => theme.hues[hue].fill });
  fillBars(ctx, tile.calls, tile.originNs, scale, { styleOf: (hue) => theme.hues[hue].calling });
  const { from, to, row, flags } = tile.slices;
  ctx.strokeStyle = theme.alarm;
  ctx.lineWidth = 2;
  for (let i = 0; i < flags.length; i++) {
    if (flags[i] === 0) continue;
    // Clipped to the canvas plus a margin, because Skia is slow with coordinates in the millions.
    const left = Math.max(xOf(scale, tile.originNs + from[i]), -4);
    const right = Math.min(xOf(scale, tile.originNs + to[i]), scale.width + 4);
    if (right < left) continue;
    const top = barTopOf(scale, row[i]);
    ctx.strokeRect(left, top - 1, Math.max(right - left, 3), barHeightOf(scale, row[i]) + 2);
    drawFlag(ctx, left, top, theme);
  }
}

/** Marks an error in addition to the red outline, so that it does not depend on color alone. */
export function drawFlag(ctx: CanvasRenderingContext2D, left: number, top: number, theme: Theme): void {
  ctx.fillStyle = theme.alarm;
  ctx.beginPath();
  ctx.moveTo(left - 1, top - 7);
  ctx.lineTo(left + 7, top - 2);
  ctx.lineTo(left - 1, top - 2);
  ctx.fill();
}
