// Draws strips: merged slices that are too narrow to show separately. The height shows how busy the task or thread was.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale, xOf } from './scale.ts';

/** A strip is in a crowd if its second neighbors on both sides are within this number of pixels of each other. */
const crowdWidth = 10;

/** A single run of a function is a line across its bar. In a crowd, such lines would look as if the function ran all the time. */
export function drawStrips(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  const { from, to, row, hue, busy } = tile.strips;
  let color = -1;
  for (let i = 0; i < from.length; i++) {
    const left = Math.round(xOf(scale, tile.originNs + from[i]));
    const right = Math.round(xOf(scale, tile.originNs + to[i]));
    if (right < 0 || left > scale.width || !isRowVisible(scale, row[i])) continue;
    if (hue[i] !== color) {
      color = hue[i];
      ctx.fillStyle = theme.hues[color].fill;
    }
    const isInCrowd = row[i - 2] === row[i + 2] && from[i + 2] - from[i - 2] < crowdWidth * scale.nsPerPixel;
    const fullHeight = barHeightOf(scale, row[i]);
    const height = scale.rows[row[i]]?.kind === 'tasks' && !isInCrowd ? fullHeight : Math.ceil((busy[i] / 255) * fullHeight);
    ctx.fillRect(left, barTopOf(scale, row[i]) + fullHeight - height, Math.max(right - left, 1), height);
  }
}
