// Writes the caption of each activity into its bar or beside it, and draws the times around the bar in which it waited.

import type { RowCaption } from '../../../src/layout/geometry.ts';
import type { TimeWindow } from '../../../src/layout/timeWindow.ts';
import type { Theme } from '../../theme/theme.ts';
import { barHeightOf, barTopOf, middleOf, type Scale, visibleRowRange, xOf } from '../scale.ts';
import { fitText, setFont, textWidth } from '../text.ts';
import { tagFont } from '../threads/tags.ts';

const padding = 8;
const plateHeight = 12;
/** A shorter rest of a caption would say nothing. */
const minRoom = 60;

/** The part of the width that is in view, in pixels. */
interface Room {
  readonly left: number;
  readonly right: number;
}

export function drawRowCaptions(ctx: CanvasRenderingContext2D, scale: Scale, theme: Theme): void {
  const { first, end } = visibleRowRange(scale);
  setFont(ctx, tagFont(theme));
  ctx.textBaseline = 'middle';
  for (let row = first; row < end; row++) {
    const { caption } = scale.rows[row];
    if (caption === undefined) continue;
    if (caption.unreadFromNs !== undefined)
      outline(ctx, row, roomOf({ fromNs: caption.unreadFromNs, toNs: caption.bar.fromNs }, scale), scale, theme);
    for (const line of caption.lines ?? []) drawLine(ctx, row, roomOf(line, scale), line.isDashed === true, scale, theme);
    write(ctx, row, caption, scale, theme);
  }
}

function write(
  ctx: CanvasRenderingContext2D,
  row: number,
  { text, bar, part, unreadFromNs, lines = [], isError }: RowCaption,
  scale: Scale,
  theme: Theme,
): void {
  const whole = roomOf({ fromNs: unreadFromNs ?? bar.fromNs, toNs: bar.toNs }, scale);
  const isInView = [whole, ...lines.map((line) => roomOf(line, scale))].some(({ left, right }) => left <= right);
  if (text === '' || !isInView) return;
  const before = { left: 0, right: Math.min(whole.left, scale.width) };
  const after = { left: Math.max(whole.right, 0), right: scale.width };
  const rooms = [...(part ? [roomOf(part, scale)] : []), after, before, whole];
  const width = textWidth(ctx, text);
  const room = rooms.find((each) => widthOf(each) >= width) ?? rooms.reduce((most, each) => (widthOf(each) > widthOf(most) ? each : most));
  if (widthOf(room) < Math.min(width, minRoom)) return;

  const shown = fitText(ctx, text, widthOf(room));
  const slack = widthOf(room) - textWidth(ctx, shown);
  const isBeside = room === before || room === after;
  const indent = room === before ? slack : isBeside ? 0 : slack / 2;
  const x = Math.round(room.left + padding + indent);
  const y = middleOf(scale, row);
  // The whole bar has parts in which code ran, on whose color the text could not be read.
  ctx.fillStyle = theme.background;
  if (room === whole) ctx.fillRect(x - padding / 2, y - plateHeight / 2, textWidth(ctx, shown) + padding, plateHeight);
  ctx.fillStyle = isBeside ? theme.dim : theme.foreground;
  if (isError) ctx.fillStyle = theme.alarm;
  ctx.fillText(shown, x, y + 0.5);
}

function drawLine(ctx: CanvasRenderingContext2D, row: number, { left, right }: Room, isDashed: boolean, scale: Scale, theme: Theme): void {
  if (right < left) return;
  // At the lower edge of the bar, so that a text fits above it.
  const y = Math.round(barTopOf(scale, row) + barHeightOf(scale, row)) - 1;
  ctx.strokeStyle = theme.warning;
  ctx.lineWidth = 2;
  ctx.setLineDash(isDashed ? [4, 3] : []);
  ctx.beginPath();
  ctx.moveTo(left, y);
  ctx.lineTo(Math.max(right, left + 2), y);
  ctx.stroke();
  ctx.setLineDash([]);
}

function outline(ctx: CanvasRenderingContext2D, row: number, { left, right }: Room, scale: Scale, theme: Theme): void {
  if (right <= left) return;
  ctx.strokeStyle = theme.dim;
  ctx.lineWidth = 1;
  ctx.setLineDash([3, 2]);
  ctx.strokeRect(Math.round(left) + 0.5, barTopOf(scale, row) + 0.5, Math.round(right - left), barHeightOf(scale, row) - 1);
  ctx.setLineDash([]);
}

function roomOf({ fromNs, toNs }: TimeWindow, scale: Scale): Room {
  return { left: Math.max(0, xOf(scale, fromNs)), right: Math.min(scale.width, xOf(scale, toNs)) };
}

function widthOf({ left, right }: Room): number {
  return right - left - 2 * padding;
}
