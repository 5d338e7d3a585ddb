// Draws messages as straight lines in the color of their sender: faint if there are many, strong if they are slow or selected.

import type { Tile } from '../../../src/layout/geometry.ts';
import type { ArrowLines, MessageLines } from '../../../src/layout/threads/threadGeometry.ts';
import type { Theme } from '../../theme/theme.ts';
import type { Scale } from '../scale.ts';
import { type MessagePath, messagePaths, type Segment } from './messagePaths.ts';

export interface VisibleMessages<Lines = MessageLines> {
  readonly lines: Lines;
  readonly paths: readonly MessagePath[];
}

/** With this much width for each line, all are strong and have arrowheads. */
const sparsePixels = 20;
const minSlowWidth = 12;
const maxSlowLines = 3;
const headLength = 6;

/** The slowest lines that are visibly slanted. One for each receiver, because messages in the same queue are slow for the same reason. */
export function slowPaths({ lines, paths }: VisibleMessages): readonly MessagePath[] {
  const slanted = paths.filter(({ width, isStub }) => width >= minSlowWidth && !isStub);
  return Array.from(Map.groupBy(slanted, ({ line }) => lines.toRow[line]).values(), ([slowest]) => slowest).slice(0, maxSlowLines);
}

/** Whether there are so few lines that the user can follow each one. */
export function areSparse({ paths }: VisibleMessages, scale: Scale): boolean {
  return paths.length * sparsePixels <= scale.width;
}

export function drawMessages(ctx: CanvasRenderingContext2D, { lines, paths }: VisibleMessages, scale: Scale, theme: Theme): void {
  const room = scale.width / sparsePixels / paths.length;
  const opacity = Math.max(theme.outlined ? 0.6 : 0.1, room >= 1 ? 0.8 : 0.5 * Math.sqrt(room));
  const maxCount = paths.reduce((max, { line }) => Math.max(max, lines.count[line]), 2);
  ctx.lineWidth = 1;
  for (const [hue, ofHue] of Map.groupBy(paths, ({ line }) => lines.hue[line])) {
    setColor(ctx, theme.hues[hue].fill);
    for (const path of ofHue) {
      // A line is stronger the more messages it stands for.
      ctx.globalAlpha = Math.min(1, opacity + (path.isStub ? 0.2 : 0) + (0.2 * (lines.count[path.line] - 1)) / maxCount);
      drawPath(ctx, path, room >= 1);
    }
  }
  ctx.globalAlpha = 1;
  ctx.lineWidth = 1.5;
  for (const path of slowPaths({ lines, paths })) {
    setColor(ctx, theme.hues[lines.hue[path.line]].fill);
    drawPath(ctx, path, true);
  }
}

export function isFailedResponse({ captions }: ArrowLines, { line }: MessagePath): boolean {
  return captions?.[line].isFailure === true;
}

/** In the swim-lanes, an arrow is strong, and has a dot on the call that sends. */
export function drawArrows(ctx: CanvasRenderingContext2D, { lines, paths }: VisibleMessages<ArrowLines>, theme: Theme): void {
  ctx.lineWidth = 1.5;
  for (const path of paths) {
    setColor(ctx, isFailedResponse(lines, path) ? theme.alarm : theme.hues[lines.hue[path.line]].fill);
    drawPath(ctx, path, true);
    drawHead(ctx, path.segments.at(-1)!, 1.5 * headLength);
    ctx.beginPath();
    if (lines.fromRow[path.line] >= 0) ctx.arc(path.segments[0].x0, path.segments[0].y0, 2.5, 0, 2 * Math.PI);
    ctx.fill();
  }
}

/** Only a hint that there is more to select, or to zoom into. */
export function drawFaintArrows(ctx: CanvasRenderingContext2D, { lines, paths }: VisibleMessages<ArrowLines>, theme: Theme): void {
  ctx.lineWidth = 1;
  ctx.globalAlpha = theme.outlined ? 0.4 : 0.12;
  for (const path of paths) {
    setColor(ctx, theme.hues[lines.hue[path.line]].fill);
    drawPath(ctx, path, false);
  }
  ctx.globalAlpha = 1;
}

/** Starts and ends of threads order events as messages do. Their lines are gray and dotted. */
export function drawLifeLines(ctx: CanvasRenderingContext2D, { lifeLines, originNs }: Tile, scale: Scale, theme: Theme): void {
  ctx.lineWidth = 1;
  setColor(ctx, theme.dim);
  ctx.setLineDash([2, 3]);
  for (const path of messagePaths({ messages: lifeLines, originNs }, scale)) drawPath(ctx, path, true);
  ctx.setLineDash([]);
}

export function drawSelectedMessages(
  ctx: CanvasRenderingContext2D,
  { lines, paths }: VisibleMessages,
  selected: ReadonlySet<number>,
  theme: Theme,
): void {
  ctx.lineWidth = 2;
  setColor(ctx, theme.foreground);
  for (const path of paths) if (selected.has(lines.message[path.line])) drawPath(ctx, path, true);
}

function setColor(ctx: CanvasRenderingContext2D, color: string): void {
  ctx.strokeStyle = color;
  ctx.fillStyle = color;
}

function drawPath(ctx: CanvasRenderingContext2D, { segments, width }: MessagePath, hasHead: boolean): void {
  const [first] = segments;
  if (width < 1 && !hasHead) {
    // Sharper and faster than a stroke.
    ctx.fillRect(Math.floor(first.x0), first.y0, 1, first.y1 - first.y0);
    return;
  }
  ctx.beginPath();
  ctx.moveTo(first.x0, first.y0);
  for (const { x1, y1 } of segments) ctx.lineTo(x1, y1);
  ctx.stroke();
  if (hasHead) drawHead(ctx, segments.at(-1)!);
}

function drawHead(ctx: CanvasRenderingContext2D, { x0, y0, x1, y1 }: Segment, length: number = headLength): void {
  const angle = Math.atan2(y1 - y0, x1 - x0);
  ctx.beginPath();
  ctx.moveTo(x1, y1);
  for (const side of [angle - 0.45, angle + 0.45]) ctx.lineTo(x1 - length * Math.cos(side), y1 - length * Math.sin(side));
  ctx.fill();
}
