// Draws the time axis: labeled ticks, and the time under the pointer.

import type { Theme } from '../theme/theme.ts';
import { drawBreaks } from './drawBreaks.ts';
import { type Scale, xOf } from './scale.ts';
import { foldTags } from './swimLanes/drawFolds.ts';
import { paintStepNumbers } from './swimLanes/paintSteps.ts';
import { setFont, textWidth } from './text.ts';
import { tagPadding } from './threads/tags.ts';

const breakHeight = 12;

interface AxisTick {
  readonly timeNs: number;
  readonly label: string;
}

export interface AxisData {
  readonly ticks: readonly AxisTick[];
  readonly cursor: AxisTick | null;
  /** The times of the standstills, ascending. */
  readonly breaks?: readonly number[];
}

export function drawAxis(ctx: CanvasRenderingContext2D, data: AxisData, scale: Scale, theme: Theme): void {
  ctx.fillStyle = theme.background;
  // The axis also extends over the scrollbar of the lanes, and an opaque canvas is black at first.
  ctx.fillRect(0, 0, Math.max(scale.width, ctx.canvas.clientWidth), scale.height);
  setFont(ctx, `11px ${theme.font}`);
  ctx.textBaseline = 'middle';
  // The view can move away from the time that the pointer was on.
  const cursorX = data.cursor === null ? -1 : xOf(scale, data.cursor.timeNs);
  const cursor = cursorX >= 0 && cursorX <= scale.width ? data.cursor : null;
  const box = cursor && cursorBox(ctx, cursor, scale);
  const breakXs = (data.breaks ?? []).map((timeNs) => xOf(scale, timeNs)).filter((x) => x >= 0 && x <= scale.width);
  if (scale.picture) paintStepNumbers(ctx, scale.picture, scale, theme);
  const folded = foldTags(ctx, scale);
  ctx.fillStyle = theme.foreground;
  for (const { text, left } of folded) ctx.fillText(text, left + tagPadding, scale.height / 2);
  for (const { timeNs, label } of data.ticks) {
    const x = Math.round(xOf(scale, timeNs));
    ctx.fillStyle = theme.gridLine;
    ctx.fillRect(x, scale.height - 8, 1, 8);
    ctx.fillStyle = theme.dim;
    // Omits a label that doesn't fit, because a truncated time would be misleading.
    const right = x + 4 + textWidth(ctx, label);
    const isCovered = [box, ...folded].some((other) => other !== null && right > other.left && x < other.left + other.width);
    const isBroken = breakXs.some((breakX) => breakX > x - 2 && breakX < right + 4);
    if (right <= scale.width && !isCovered && !isBroken) ctx.fillText(label, x + 4, scale.height / 2);
  }
  drawBreaks(ctx, breakXs, scale.height - breakHeight, scale.height, theme);
  if (cursor !== null) drawCursorTime(ctx, cursor, scale, theme);
}

function cursorBox(ctx: CanvasRenderingContext2D, cursor: AxisTick, scale: Scale): { readonly left: number; readonly width: number } {
  const x = xOf(scale, cursor.timeNs);
  const width = textWidth(ctx, cursor.label) + 12;
  const left = Math.min(Math.max(x - width / 2, 0), Math.max(0, scale.width - width));
  return { left, width };
}

function drawCursorTime(ctx: CanvasRenderingContext2D, cursor: AxisTick, scale: Scale, theme: Theme): void {
  const { left, width } = cursorBox(ctx, cursor, scale);
  ctx.fillStyle = theme.card;
  ctx.strokeStyle = theme.accent;
  ctx.lineWidth = 1;
  ctx.beginPath();
  ctx.roundRect(left + 0.5, 3.5, width - 1, scale.height - 7, 3);
  ctx.fill();
  ctx.stroke();
  ctx.fillStyle = theme.foreground;
  ctx.fillText(cursor.label, left + 6, scale.height / 2 + 0.5);
}
