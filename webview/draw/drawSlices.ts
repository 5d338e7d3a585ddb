// Draws slices: first the fills, then the names, then red outlines for errors.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { fillBars } from './fillBars.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale } from './scale.ts';

/** Narrower slices have no label, because a truncated name would not be useful. */
const minNamedWidth = 40;
const minNamedHeight = 14;
/** Narrower slices have no rounded corners, which would cost time and not be visible. */
const minRoundedWidth = 6;

export function drawSlices(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  const named: number[] = [];
  const withError: number[] = [];
  drawFills(ctx, tile, scale, theme, named, withError);
  fillBars(ctx, tile.calls, tile.originNs, scale, { styleOf: (hue) => theme.hues[hue].calling });
  drawNames(ctx, tile, scale, theme, named);
  ctx.strokeStyle = theme.alarm;
  ctx.lineWidth = 2;
  for (const i of withError) {
    const box = boxOf(tile, scale, i);
    ctx.strokeRect(box.left, box.top - 1, Math.max(box.width, 3), box.height + 2);
    drawFlag(ctx, box.left, box.top, theme);
  }
}

interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

function boxOf(tile: Tile, scale: Scale, i: number): Box {
  const { from, to, row } = tile.slices;
  const origin = (tile.originNs - scale.fromNs) / scale.nsPerPixel;
  // Clipped to the canvas plus a margin, because Skia is slow with coordinates in the millions.
  const left = Math.max(origin + from[i] / scale.nsPerPixel, -4);
  const right = Math.min(origin + to[i] / scale.nsPerPixel, scale.width + 4);
  return { left, top: barTopOf(scale, row[i]), height: barHeightOf(scale, row[i]), width: right - left };
}

function drawFills(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme, named: number[], withError: number[]): void {
  const { from, to, row, hue, flags } = tile.slices;
  const perNs = 1 / scale.nsPerPixel;
  const origin = (tile.originNs - scale.fromNs) * perNs;
  let color = -1;
  for (let i = 0; i < from.length; i++) {
    const left = Math.max(origin + from[i] * perNs, -4);
    const right = Math.min(origin + to[i] * perNs, scale.width + 4);
    const top = barTopOf(scale, row[i]);
    if (right < left || left > scale.width || !isRowVisible(scale, row[i])) continue;
    if (hue[i] !== color) {
      color = hue[i];
      ctx.fillStyle = theme.hues[color].fill;
    }
    const width = Math.max(right - left, 1);
    if (width >= minNamedWidth && barHeightOf(scale, row[i]) >= minNamedHeight) named.push(i);
    if (flags[i] !== 0) withError.push(i);
    drawBox(ctx, { left, top, width, height: barHeightOf(scale, row[i]) });
  }
}

function drawBox(ctx: CanvasRenderingContext2D, { left, top, width, height }: Box): void {
  if (width < minRoundedWidth) {
    ctx.fillRect(left, top, width, height);
  } else {
    ctx.beginPath();
    ctx.roundRect(left, top, width, height, 2);
    ctx.fill();
  }
}

function drawNames(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme, named: readonly number[]): void {
  ctx.font = `12px ${theme.font}`;
  ctx.textBaseline = 'middle';
  for (const i of named) {
    const box = boxOf(tile, scale, i);
    const text = fitText(ctx, tile.names[tile.slices.name[i]], box.width - 10);
    if (text === '') continue;
    ctx.fillStyle = theme.hues[tile.slices.hue[i]].text;
    // Keeps the name visible if the slice starts to the left of the canvas.
    ctx.fillText(text, Math.max(box.left, 0) + 5, box.top + box.height / 2 + 0.5);
  }
}

const widths = new Map<string, number>();

/** Truncates the text with an ellipsis to fit. Returns an empty string if fewer than three letters fit. */
export function fitText(ctx: CanvasRenderingContext2D, text: string, width: number): string {
  const key = `${ctx.font}\n${text}`;
  let full = widths.get(key);
  if (full === undefined) {
    full = ctx.measureText(text).width;
    if (widths.size > 5_000) widths.clear();
    widths.set(key, full);
  }
  if (full <= width) return text;
  // Estimated from the average letter width, which is much faster than measuring every possible length.
  const letters = Math.floor(((width - 8) / full) * text.length);
  return letters < 3 ? '' : `${text.slice(0, letters)}…`;
}

/** Marks an error in addition to the red outline, so that it does not depend on color alone. */
function drawFlag(ctx: CanvasRenderingContext2D, left: number, top: number, theme: Theme): void {
  ctx.fillStyle = theme.alarm;
  ctx.beginPath();
  ctx.moveTo(left - 1, top - 7);
  ctx.lineTo(left + 7, top - 2);
  ctx.lineTo(left - 1, top - 2);
  ctx.fill();
}
