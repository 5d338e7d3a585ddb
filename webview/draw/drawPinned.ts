// Draws the pinned rows that stick to an edge, over the rows that scroll behind them.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { heightOf, type Scale, yOf } from './scale.ts';

/** @param draw - draws a whole scene, which is clipped to the row */
export function drawPinned(
  ctx: CanvasRenderingContext2D,
  tile: Tile,
  scale: Scale,
  theme: Theme,
  draw: (tile: Tile, scale: Scale) => void,
): void {
  for (const pinned of tile.pinned ?? []) {
    const { firstRow, endRow } = pinned.request;
    const top = scale.stuck?.get(firstRow);
    if (top === undefined) continue;
    const bottom = yOf(scale, endRow - 1) + heightOf(scale, endRow - 1);
    ctx.save();
    ctx.beginPath();
    ctx.rect(0, top, scale.width, bottom - top);
    ctx.clip();
    draw(pinned, { ...scale, stuck: undefined, scrollTop: scale.rows[firstRow].y - top });
    ctx.restore();
    ctx.fillStyle = theme.dim;
    for (const y of [top - 1, bottom]) ctx.fillRect(0, y, scale.width, 1);
  }
}
