// Draws waits: a thin line while blocked, hatching while ready but not running.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { hatchOf } from './hatch.ts';
import { barHeightOf, barTopOf, isRowVisible, middleOf, type Scale } from './scale.ts';

export function drawWaits(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  const { from, to, row, hue, ready } = tile.waits;
  const perNs = 1 / scale.nsPerPixel;
  const origin = (tile.originNs - scale.fromNs) * perNs;
  let color = -1;
  for (let i = 0; i < from.length; i++) {
    const left = Math.max(origin + from[i] * perNs, -2);
    const right = Math.min(origin + to[i] * perNs, scale.width + 2);
    const top = barTopOf(scale, row[i]);
    if (right <= left || !isRowVisible(scale, row[i])) continue;
    const code = hue[i] * 2 + ready[i];
    if (code !== color) {
      color = code;
      ctx.fillStyle = ready[i] === 1 ? hatchOf(ctx, theme, hue[i]) : theme.hues[hue[i]].fill;
    }
    // Ready time is at least one pixel wide, so that users notice it and can zoom in.
    if (ready[i] === 1) ctx.fillRect(left, top, Math.max(right - left, 1), barHeightOf(scale, row[i]));
    else ctx.fillRect(left, Math.round(middleOf(scale, row[i]) - 0.5), right - left, 1);
  }
}
