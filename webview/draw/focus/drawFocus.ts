// Draws the pointer layer: the outline of the selection, its causes, the selected area and the crosshair.

import type { Row } from '../../../src/layout/geometry.ts';
import type { TimeWindow } from '../../../src/layout/timeWindow.ts';
import type { Area } from '../../../src/protocol/statistics.ts';
import type { Theme } from '../../theme/theme.ts';
import { barHeightOf, barTopOf, heightOf, isRowVisible, type Scale, xOf, yOf } from '../scale.ts';
import type { Tag } from '../threads/tags.ts';
import type { CauseShapes } from './drawCauses.ts';
import { drawCauses } from './drawCauses.ts';
import { drawOrigins, type OriginArrow } from './drawOrigins.ts';

export interface Focus {
  readonly causes: CauseShapes;
  readonly origins?: readonly OriginArrow[];
  readonly selected: { readonly interval: TimeWindow; readonly row: number } | null;
  readonly range: { readonly area: Area; readonly rows: readonly Row[] } | null;
  readonly cursorNs: number | null;
}

/** @param tags - the labels of the scene below */
export function drawFocus(ctx: CanvasRenderingContext2D, focus: Focus, scale: Scale, theme: Theme, tags: readonly Tag[] = []): void {
  ctx.clearRect(0, 0, scale.width, scale.height);
  if (focus.range !== null) drawArea(ctx, focus.range.area, focus.range.rows, scale, theme);
  if (focus.cursorNs !== null) drawCrosshair(ctx, xOf(scale, focus.cursorNs), scale, theme);
  if (focus.selected !== null && focus.selected.row >= 0) drawRing(ctx, focus.selected.interval, focus.selected.row, scale, theme);
  drawCauses(ctx, focus.causes, scale, theme, tags);
  drawOrigins(ctx, focus.origins ?? [], scale, theme);
}

function drawCrosshair(ctx: CanvasRenderingContext2D, x: number, scale: Scale, theme: Theme): void {
  ctx.strokeStyle = theme.accent;
  ctx.lineWidth = 1;
  ctx.setLineDash([4, 3]);
  ctx.beginPath();
  ctx.moveTo(Math.round(x) + 0.5, 0);
  ctx.lineTo(Math.round(x) + 0.5, scale.height);
  ctx.stroke();
  ctx.setLineDash([]);
}

function drawRing(ctx: CanvasRenderingContext2D, interval: TimeWindow, row: number, scale: Scale, theme: Theme): void {
  const left = Math.max(xOf(scale, interval.fromNs), -10);
  const right = Math.min(xOf(scale, interval.toNs), scale.width + 10);
  if (right < left) return;
  const top = barTopOf(scale, row);
  if (!isRowVisible(scale, row)) return;
  const width = Math.max(right - left, 4);
  // The inner outline has the background color, so that the outer one contrasts with any fill. It would hide the frame of a step.
  ctx.lineWidth = 4;
  ctx.strokeStyle = theme.background;
  if (!scale.picture) ctx.strokeRect(left - 2, top - 2, width + 4, barHeightOf(scale, row) + 4);
  ctx.lineWidth = 2;
  ctx.strokeStyle = theme.accent;
  ctx.strokeRect(left - 3, top - 3, width + 6, barHeightOf(scale, row) + 6);
}

/** Draws the selected area: a box around each block of its rows, and its limits in time across all rows. */
function drawArea(ctx: CanvasRenderingContext2D, area: Area, rows: readonly Row[], scale: Scale, theme: Theme): void {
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
