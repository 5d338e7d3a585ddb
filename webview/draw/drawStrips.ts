// Draws strips: merged slices that are too narrow to show separately. The height shows how busy the task or thread was.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale } from './scale.ts';

/** In CSS pixels, so that short activity stays visible. */
const minHeight = 5;

export function drawStrips(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  const { from, to, row, hue, busy } = tile.strips;
  const perNs = 1 / scale.nsPerPixel;
  const origin = (tile.originNs - scale.fromNs) * perNs;
  let color = -1;
  for (let i = 0; i < from.length; i++) {
    const left = origin + from[i] * perNs;
    const right = origin + to[i] * perNs;
    const top = barTopOf(scale, row[i]);
    if (right < 0 || left > scale.width || !isRowVisible(scale, row[i])) continue;
    if (hue[i] !== color) {
      color = hue[i];
      ctx.fillStyle = theme.hues[color].fill;
    }
    const height = Math.max(minHeight, (busy[i] / 255) * barHeightOf(scale, row[i]));
    ctx.fillRect(left, top + barHeightOf(scale, row[i]) - height, Math.max(right - left, 1), height);
  }
}
