// Draws slices: strong where the task itself runs, weaker in its calls, and a red line where it fails.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { fillBars } from './fillBars.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale, xOf } from './scale.ts';

const flagDistance = 24;

export function drawSlices(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  fillBars(ctx, tile.slices, tile.originNs, scale, { styleOf: (hue) => theme.hues[hue].fill });
  fillBars(ctx, tile.calls, tile.originNs, scale, { styleOf: (hue) => theme.hues[hue].calling });
  drawFailures(ctx, tile, scale, theme);
}

/** A line across the bar. In a crowd, the lines are thinner, and only some have a flag. */
function drawFailures(ctx: CanvasRenderingContext2D, { failures: { at, row }, originNs }: Tile, scale: Scale, theme: Theme): void {
  const flagged = new Map<number, number>();
  ctx.fillStyle = theme.alarm;
  for (let i = 0; i < at.length; i++) {
    const x = Math.round(xOf(scale, originNs + at[i]));
    if (x < -flagDistance || x > scale.width || !isRowVisible(scale, row[i])) continue;
    const top = barTopOf(scale, row[i]);
    const hasRoom = Math.abs(x - (flagged.get(row[i]) ?? Infinity)) >= flagDistance;
    ctx.fillRect(x - 1, top - (hasRoom ? 2 : 0), hasRoom ? 2 : 1, barHeightOf(scale, row[i]) + (hasRoom ? 2 : 0));
    if (!hasRoom) continue;
    flagged.set(row[i], x);
    drawFlag(ctx, x, top, theme);
  }
}

/** Marks an error in addition to the red line or outline, so that it does not depend on color alone. */
export function drawFlag(ctx: CanvasRenderingContext2D, left: number, top: number, theme: Theme): void {
  ctx.fillStyle = theme.alarm;
  ctx.beginPath();
  ctx.moveTo(left - 1, top - 7);
  ctx.lineTo(left + 7, top - 2);
  ctx.lineTo(left - 1, top - 2);
  ctx.fill();
}
