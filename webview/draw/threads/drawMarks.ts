// Draws marks as small diamonds at the upper edge of their strip. Alarms are larger and red, with an exclamation mark.

import type { Tile } from '../../../src/layout/geometry.ts';
import { isAlarm } from '../../../src/model/vocabulary.ts';
import type { Theme } from '../../theme/theme.ts';
import { barTopOf, isRowVisible, type Scale, xOf } from '../scale.ts';

const markRadius = 3;
const alarmRadius = 7;

export function drawMarks(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = theme.background;
  ctx.fillStyle = theme.foreground;
  forVisibleMarks(tile, scale, false, (x, top) => drawDiamond(ctx, x, top + markRadius + 1, markRadius));
  forVisibleMarks(tile, scale, true, (x, top) => drawAlarm(ctx, x, top + alarmRadius, theme));
}

/** Skips marks that would mostly cover another one. */
function forVisibleMarks({ marks, originNs }: Tile, scale: Scale, alarms: boolean, visit: (x: number, top: number) => void): void {
  const { at, row, kind } = marks;
  const taken = new Set<number>();
  const cellNs = scale.nsPerPixel * (alarms ? alarmRadius : markRadius) * 1.5;
  const firstCell = Math.floor(scale.fromNs / cellNs);
  for (let i = 0; i < at.length; i++) {
    const x = xOf(scale, originNs + at[i]);
    if (x < -alarmRadius || x > scale.width + alarmRadius || isAlarm(kind[i]) !== alarms || !isRowVisible(scale, row[i])) continue;
    const cell = row[i] * scale.width + Math.floor((originNs + at[i]) / cellNs) - firstCell;
    if (!taken.has(cell)) visit(x, barTopOf(scale, row[i]));
    taken.add(cell);
  }
}

function drawDiamond(ctx: CanvasRenderingContext2D, x: number, y: number, radius: number): void {
  ctx.beginPath();
  ctx.moveTo(x, y - radius);
  ctx.lineTo(x + radius, y);
  ctx.lineTo(x, y + radius);
  ctx.lineTo(x - radius, y);
  ctx.closePath();
  ctx.stroke();
  ctx.fill();
}

function drawAlarm(ctx: CanvasRenderingContext2D, x: number, y: number, theme: Theme): void {
  ctx.fillStyle = theme.alarm;
  drawDiamond(ctx, x, y, alarmRadius);
  ctx.fillStyle = theme.background;
  ctx.fillRect(x - 0.75, y - 3.5, 1.5, 4.5);
  ctx.fillRect(x - 0.75, y + 2, 1.5, 1.5);
}
