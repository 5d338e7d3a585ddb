// Draws the selected area: a box around each block of its rows, and its limits in time across all rows.

import type { Row } from '../../../src/layout/geometry.ts';
import type { Area } from '../../../src/protocol/statistics.ts';
import type { Theme } from '../../theme/theme.ts';
import { heightOf, isRowVisible, type Scale, xOf, yOf } from '../scale.ts';

export function drawArea(ctx: CanvasRenderingContext2D, area: Area, rows: readonly Row[], scale: Scale, theme: Theme): void {
  const [left, right] = [area.fromNs, area.toNs].map((ns) => Math.max(-2, Math.min(scale.width + 2, Math.round(xOf(scale, ns)))));
  ctx.fillStyle = theme.rangeTint;
  ctx.strokeStyle = theme.accent;
  ctx.lineWidth = 1;
  for (const x of [left, right]) ctx.fillRect(x, 0, 1, scale.height);
  for (const [top, bottom] of area.rows === null ? [[-1, scale.height]] : blocksOf(new Set(area.rows), rows, scale)) {
    ctx.fillRect(left, top, right - left, bottom - top);
    ctx.strokeRect(left + 0.5, top + 0.5, right - left, bottom - top);
  }
}

/** The upper and lower edges of adjacent visible rows. A heading doesn't interrupt a block. */
function blocksOf(keys: ReadonlySet<number>, rows: readonly Row[], scale: Scale): [number, number][] {
  const blocks: [number, number][] = [];
  let isInside = false;
  rows.forEach(({ kind, key }, row) => {
    if (kind === 'heading' || !isRowVisible(scale, row)) return;
    if (keys.has(key) && !isInside) blocks.push([yOf(scale, row), 0]);
    isInside = keys.has(key);
    if (isInside) blocks.at(-1)![1] = yOf(scale, row) + heightOf(scale, row);
  });
  return blocks;
}
