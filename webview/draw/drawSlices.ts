// Draws slices, alone or merged into strips: strong where the task itself runs, weaker in its calls, and a red line where it fails.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { fillBars } from './fillBars.ts';
import { fillColumns } from './fillColumns.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale, xOf } from './scale.ts';
import { visibleRuns } from './visibleRuns.ts';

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

/** A strip is in a crowd if its second neighbors on both sides are within this number of pixels of each other. */
const crowdWidth = 10;

/**
 * Draws strips: merged slices that are too narrow to show separately. The height shows how busy the task or thread was.
 * A single run of a function is a line across its bar. In a crowd, such lines would look as if the function ran all the time.
 */
export function drawStrips(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  const { from, to, row, hue, busy } = tile.strips;
  const { nsPerPixel } = scale;
  const startNs = scale.fromNs - tile.originNs;
  const heights = new Uint8Array(Math.ceil(scale.width));
  for (const { first, end } of visibleRuns(tile.strips, tile.originNs, scale)) {
    const fullHeight = barHeightOf(scale, row[first]);
    const isFunction = scale.rows[row[first]]?.kind === 'tasks';
    heights.fill(0);
    for (let i = first; i < end; i++) {
      const isInCrowd = i >= 2 && i + 2 < row.length && row[i - 2] === row[i + 2] && from[i + 2] - from[i - 2] < crowdWidth * nsPerPixel;
      const height = isFunction && !isInCrowd ? fullHeight : Math.ceil((busy[i] / 255) * fullHeight);
      const left = Math.round((from[i] - startNs) / nsPerPixel);
      const right = Math.min(heights.length, Math.max(left + 1, Math.round((to[i] - startNs) / nsPerPixel)));
      for (let x = Math.max(0, left); x < right; x++) heights[x] = Math.max(heights[x], height);
    }
    fillColumns(ctx, [{ heights, color: theme.hues[hue[first]].fill }], barTopOf(scale, row[first]), fullHeight);
  }
}
