// Draws strips: merged slices that are too narrow to show separately. The height shows how busy the task or thread was.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { fillColumns } from './fillColumns.ts';
import { barHeightOf, barTopOf, type Scale } from './scale.ts';
import { visibleRuns } from './visibleRuns.ts';

/** A strip is in a crowd if its second neighbors on both sides are within this number of pixels of each other. */
const crowdWidth = 10;

/** A single run of a function is a line across its bar. In a crowd, such lines would look as if the function ran all the time. */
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
    ctx.fillStyle = theme.hues[hue[first]].fill;
    fillColumns(ctx, heights, barTopOf(scale, row[first]) + fullHeight);
  }
}
