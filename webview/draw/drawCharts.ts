// Draws the number of concurrent calls as an area above the bar of their row.

import type { ConcurrencyChart, Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { drawScaleLabel } from './drawCounters.ts';
import { barTopOf, isRowVisible, type Scale, xOf, yOf } from './scale.ts';

const margin = 3;

export function drawCharts(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  for (const chart of tile.charts) {
    if (!isRowVisible(scale, chart.row)) continue;
    const { waiting, calling, fill } = theme.hues[chart.hue];
    ctx.fillStyle = waiting;
    drawArea(ctx, chart, tile.originNs, scale, Infinity);
    ctx.fillStyle = theme.outlined ? fill : calling;
    drawArea(ctx, chart, tile.originNs, scale, 1);
    drawScaleLabel(ctx, chart.label, yOf(scale, chart.row) + margin, theme);
  }
}

/** Fills `thickness` pixels from the upper edge. On whole pixels, so that there are no seams. */
function drawArea(
  ctx: CanvasRenderingContext2D,
  { row, from, count, peak }: ConcurrencyChart,
  originNs: number,
  scale: Scale,
  thickness: number,
): void {
  const baseline = barTopOf(scale, row) - 1;
  const fullHeight = baseline - yOf(scale, row) - margin;
  for (let i = 0; i + 1 < from.length; i++) {
    const left = Math.max(-1, Math.round(xOf(scale, originNs + from[i])));
    const right = Math.min(scale.width, Math.round(xOf(scale, originNs + from[i + 1])));
    const height = Math.ceil((count[i] / peak) * fullHeight);
    if (height > 0 && right >= left) ctx.fillRect(left, baseline - height, Math.max(1, right - left), Math.min(height, thickness));
  }
}
