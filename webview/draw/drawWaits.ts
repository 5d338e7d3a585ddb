// Draws waits: in the weakest strength of their hue while blocked, and hatched while ready but not running.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { fillBars } from './fillBars.ts';
import { hatchOf } from './hatch.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale, xOf } from './scale.ts';
import { setFont, textWidth } from './text.ts';

/** Leaves room for the flag of a finding. */
const labelIndent = 22;
const labelPadding = 3;

export function drawWaits(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  const { waits, originNs } = tile;
  fillBars(ctx, waits, originNs, scale, { styleOf: (hue) => theme.hues[hue].waiting });
  if (theme.outlined) fillBars(ctx, waits, originNs, scale, { styleOf: (hue) => theme.hues[hue].fill, height: 1 });
  // Almost every wait ends with a moment of being ready. A whole pixel for each would look like an overloaded thread.
  fillBars(ctx, waits, originNs, scale, { styleOf: (hue) => hatchOf(ctx, theme, hue), only: waits.ready, minNs: scale.nsPerPixel / 3 });
  drawWaitLabels(ctx, tile, scale, theme);
}

function drawWaitLabels(ctx: CanvasRenderingContext2D, { waitLabels = [], originNs }: Tile, scale: Scale, theme: Theme): void {
  setFont(ctx, `11px ${theme.font}`);
  ctx.textBaseline = 'middle';
  for (const { from, to, row, hue, texts } of waitLabels) {
    if (!isRowVisible(scale, row)) continue;
    const left = Math.round(Math.max(0, xOf(scale, originNs + from))) + labelIndent;
    const room = Math.min(scale.width, xOf(scale, originNs + to)) - left - labelPadding;
    const text = texts.find((each) => textWidth(ctx, each) <= room);
    if (text === undefined) continue;
    const y = barTopOf(scale, row) + barHeightOf(scale, row) / 2;
    // Covers the line that waits have in high contrast.
    ctx.fillStyle = theme.hues[hue].waiting;
    if (theme.outlined) ctx.fillRect(left - labelPadding, y - 2, textWidth(ctx, text) + 2 * labelPadding, 4);
    ctx.fillStyle = theme.foreground;
    ctx.fillText(text, left, y + 0.5);
  }
}
