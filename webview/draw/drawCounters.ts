// Draws counters as area charts. Work that was ready or queued is stacked on top as a hatched layer.

import type { Row, Tile } from '../../src/layout/geometry.ts';
import { grayHue } from '../../src/layout/hue.ts';
import type { Theme } from '../theme/theme.ts';
import { hatchOf } from './hatch.ts';
import { barHeightOf, barTopOf, type Scale, visibleRowRange } from './scale.ts';
import { setFont, textWidth } from './text.ts';

const areaOpacity = 0.32;
/** For the part between the mean and the peak. */
const peakOpacity = 0.14;

/**
 * Draws areas, hatching and lines in separate passes, to change the color only once per pass instead of with every sample.
 * In high contrast themes, the bottom layer is only a line.
 */
export function drawCounters(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  if (tile.counters.from.length === 0) return;
  ctx.save();
  ctx.fillStyle = theme.foreground;
  if (!theme.outlined) {
    ctx.globalAlpha = areaOpacity;
    forEachArea(tile, scale, 0, ({ left, width, base, mean }) => ctx.fillRect(left, mean, width, base - mean));
    ctx.globalAlpha = peakOpacity;
    forEachArea(tile, scale, 0, ({ left, width, mean, high }) => high < mean && ctx.fillRect(left, high, width, mean - high));
  }
  ctx.globalAlpha = 1;
  ctx.fillStyle = hatchOf(ctx, theme, grayHue);
  forEachArea(tile, scale, 1, ({ left, width, base, high }) => ctx.fillRect(left, high, width, base - high));
  drawMeanLine(ctx, tile, scale, theme);
  ctx.restore();
}

interface Area {
  readonly row: number;
  readonly left: number;
  readonly width: number;
  /** `base`, `mean` and `high` are CSS pixels from the top of the canvas. */
  readonly base: number;
  readonly mean: number;
  readonly high: number;
}

/** Calls `draw` for the visible areas of the bottom layer (0), or of all layers on top of it (1). */
function forEachArea(tile: Tile, scale: Scale, wanted: 0 | 1, draw: (area: Area) => void): void {
  const { from, to, row, layer, base, mean, high } = tile.counters;
  const perNs = 1 / scale.nsPerPixel;
  const origin = (tile.originNs - scale.fromNs) * perNs;
  for (let i = 0; i < from.length; i++) {
    if (Math.min(layer[i], 1) !== wanted) continue;
    // Rounded to whole pixels, to avoid visible seams between adjacent areas.
    const left = Math.round(Math.max(origin + from[i] * perNs, -4));
    const right = Math.round(Math.min(origin + to[i] * perNs, scale.width + 4));
    const areaHeight = barHeightOf(scale, row[i]);
    const baseline = barTopOf(scale, row[i]) + areaHeight;
    if (right <= left || baseline < 0 || baseline - areaHeight > scale.height) continue;
    draw({
      row: row[i],
      left,
      width: right - left,
      base: baseline - base[i] * areaHeight,
      mean: baseline - mean[i] * areaHeight,
      high: baseline - high[i] * areaHeight,
    });
  }
}

/** Draws a line along the means, with gaps where there are no samples. */
function drawMeanLine(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  ctx.fillStyle = theme.foreground;
  ctx.globalAlpha = theme.outlined ? 1 : 0.7;
  let before: Area | null = null;
  forEachArea(tile, scale, 0, (area) => {
    const { left, width, mean, base } = area;
    const joins = before !== null && before.row === area.row && before.left + before.width === left;
    const top = Math.min(mean, base - 1);
    ctx.fillRect(left, top, width, 1);
    if (joins && before !== null) {
      const other = Math.min(before.mean, before.base - 1);
      if (Math.abs(other - top) > 1) ctx.fillRect(left, Math.min(other, top), 1, Math.abs(other - top) + 1);
    }
    before = area;
  });
}

/** Labels the upper edge of each counter's row with its value. */
export function drawCounterScales(ctx: CanvasRenderingContext2D, rows: readonly Row[], scale: Scale, theme: Theme): void {
  const { first, end } = visibleRowRange(scale);
  for (let row = first; row < Math.min(end, rows.length); row++) {
    const { top } = rows[row];
    if (top !== undefined) drawScaleLabel(ctx, top, barTopOf(scale, row), theme);
  }
}

export function drawScaleLabel(ctx: CanvasRenderingContext2D, text: string, y: number, theme: Theme): void {
  setFont(ctx, `10px ${theme.font}`);
  ctx.textBaseline = 'top';
  ctx.globalAlpha = 0.75;
  ctx.fillStyle = theme.background;
  ctx.fillRect(2, y - 1, textWidth(ctx, text) + 4, 12);
  ctx.globalAlpha = 1;
  ctx.fillStyle = theme.dim;
  ctx.fillText(text, 4, y);
}
