// Makes the matches of the filter stand out: dims everything else, and outlines them.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale, xOf } from './scale.ts';

/** The left and right edge of a match, in whole pixels. */
type Extent = [left: number, right: number];

const dimmingOpacity = 0.68;
/** Even an instant can be seen. */
const minWidth = 2;

/** Draws over the finished rows. */
export function drawMatches(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  if (tile.matches === undefined) return;
  const extents = extentsByRow(tile.matches, tile.originNs, scale);
  const width = Math.max(0, Math.min(scale.width, Math.ceil(xOf(scale, tile.matches.untilNs))));
  ctx.globalAlpha = dimmingOpacity;
  ctx.fillStyle = theme.background;
  let y = 0;
  for (const [row, own] of extents) {
    const [top, height] = [barTopOf(scale, row), barHeightOf(scale, row)];
    if (top > y) ctx.fillRect(0, y, width, top - y);
    let x = 0;
    for (const [left, right] of [...own, [width, width]]) {
      if (left > x) ctx.fillRect(x, top, left - x, height);
      x = right;
    }
    y = top + height;
  }
  ctx.fillRect(0, y, width, Math.max(0, scale.height - y));
  ctx.globalAlpha = 1;
  for (const [row, own] of extents) outline(ctx, own, row, scale, theme);
}

function outline(ctx: CanvasRenderingContext2D, extents: readonly Extent[], row: number, scale: Scale, theme: Theme): void {
  ctx.strokeStyle = theme.foreground;
  ctx.lineWidth = 1;
  for (const [left, right] of extents)
    ctx.strokeRect(left - 0.5, barTopOf(scale, row) - 0.5, right - left + 1, barHeightOf(scale, row) + 1);
}

/** The visible ones, from top to bottom and left to right. Joins those whose outlines would touch. */
function extentsByRow({ from, to, row }: NonNullable<Tile['matches']>, originNs: number, scale: Scale): Map<number, Extent[]> {
  const extents = new Map<number, Extent[]>();
  for (let at = 0; at < row.length; at++) {
    const left = Math.floor(xOf(scale, originNs + from[at]));
    const right = Math.max(left + minWidth, Math.ceil(xOf(scale, originNs + to[at])));
    if (right < 0 || left > scale.width || !isRowVisible(scale, row[at])) continue;
    const own = extents.get(row[at]) ?? [];
    const last = own.at(-1);
    if (last !== undefined && left <= last[1] + 2) last[1] = right;
    else own.push([left, right]);
    extents.set(row[at], own);
  }
  return extents;
}
