// Draws spans, each in the shape of its kind.

import type { Tile } from '../../src/layout/geometry.ts';
import { grayHue } from '../../src/layout/hue.ts';
import { type SpanShape, spanTraits } from '../../src/model/kinds/spanKinds.ts';
import { hasOutcome, isFailure } from '../../src/model/trace/hasOutcome.ts';
import { type ActivityOutcome, activityOutcomes, nameOf, spanKinds } from '../../src/model/vocabulary.ts';
import { t } from '../../src/text/translate.ts';
import type { Theme } from '../theme/theme.ts';
import { drawFlag } from './drawSlices.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale } from './scale.ts';
import { fitText, setFont } from './text.ts';
import { drawTag, tagFont, tagHeight, tagWidth } from './threads/tags.ts';

export function drawSpans(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  const { from, to, row, kind, name, outcome } = tile.spans;
  const perNs = 1 / scale.nsPerPixel;
  const origin = (tile.originNs - scale.fromNs) * perNs;
  for (let i = 0; i < from.length; i++) {
    const left = Math.max(origin + from[i] * perNs, -4);
    const right = Math.min(origin + to[i] * perNs, scale.width + 4);
    const top = barTopOf(scale, row[i]);
    if (right < left || left > scale.width || !isRowVisible(scale, row[i])) continue;
    const box = {
      left,
      top,
      height: barHeightOf(scale, row[i]),
      width: Math.max(right - left, 1),
      hue: scale.rows[row[i]]?.hue ?? grayHue,
      name: tile.names[name[i]],
      kind: kind[i],
      outcome: activityOutcomes[outcome[i]],
    };
    painters[spanShape(kind[i])](ctx, box, theme, scale);
  }
}

/** A kind from a newer release is drawn as a bracket with its name. */
export function spanShape(code: number): SpanShape {
  const kind = nameOf(spanKinds, code);
  return kind === 'unknown' ? 'bracket' : spanTraits[kind].shape;
}

const painters: Readonly<Record<SpanShape, (ctx: CanvasRenderingContext2D, box: SpanBox, theme: Theme, scale: Scale) => void>> = {
  bracket: drawBracket,
  dots: drawDots,
  underline: drawUnderline,
  overline: drawOverline,
  hatching: drawHatching,
  shade: drawShade,
  cover: drawCover,
  box: drawActivity,
};

interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

interface SpanBox extends Box {
  readonly name: string;
  readonly hue: number;
  readonly kind: number;
  readonly outcome: ActivityOutcome;
}

/** So that the outcome doesn't depend on color alone. */
const outcomeSigns: Readonly<Record<ActivityOutcome, string>> = {
  unknown: '?',
  unfinished: '…',
  succeeded: '✓',
  failed: '✗',
  skipped: '–',
  retried: '↻',
};
const textPadding = 6;
const minNamedWidth = 40;
const minNamedHeight = 14;

export function spanLabel(kind: number, outcome: ActivityOutcome, name: string): string {
  return hasOutcome(kind, outcome) ? `${outcomeSigns[outcome]} ${name}` : name;
}

function drawActivity(ctx: CanvasRenderingContext2D, { left, top, width, height, name, kind, outcome, hue }: SpanBox, theme: Theme): void {
  const hasFailed = isFailure(kind, outcome);
  ctx.fillStyle = hasFailed ? theme.alarm : theme.hues[hue].fill;
  // The line at the start separates activities that follow each other.
  ctx.fillRect(Math.round(left), top, 1, height);
  if (hasFailed) drawFlag(ctx, left, top + 2, theme);
  if (hasFailed || theme.outlined) ctx.fillRect(left, top + height - 1, width, 1);
  ctx.globalAlpha = 0.35;
  ctx.fillRect(left, top, width, height);
  ctx.globalAlpha = 1;
  if (width < minNamedWidth || height < minNamedHeight || name === '') return;
  setFont(ctx, `11px ${theme.font}`);
  ctx.textBaseline = 'middle';
  ctx.fillStyle = theme.foreground;
  ctx.fillText(fitText(ctx, spanLabel(kind, outcome, name), width - 2 * textPadding), left + textPadding, top + height / 2);
}

const dotStep = 4;

/** The dots don't move with the span, so that they don't flicker while the view follows a live trace. */
function drawDots(ctx: CanvasRenderingContext2D, { left, top, width }: Box, theme: Theme): void {
  ctx.fillStyle = theme.dim;
  for (let x = Math.ceil(left / dotStep) * dotStep; x < left + width; x += dotStep) ctx.fillRect(x, top - 3, 1, 1);
}

function drawOverline(ctx: CanvasRenderingContext2D, box: Box, theme: Theme): void {
  ctx.fillStyle = theme.foreground;
  ctx.fillRect(box.left, box.top - 3, box.width, 2);
}

function drawUnderline(ctx: CanvasRenderingContext2D, box: Box, theme: Theme): void {
  ctx.fillStyle = box.width > 1 ? theme.dim : theme.hues[grayHue].calling;
  ctx.fillRect(box.left, box.top + box.height + 1, box.width, 2);
}

/** Explains a part of a strip that is wide enough. */
function drawCaption(ctx: CanvasRenderingContext2D, text: string, box: Box, theme: Theme): void {
  if (box.width < minNamedWidth) return;
  setFont(ctx, tagFont(theme));
  const width = tagWidth(ctx, text);
  const tag = { text, width, left: box.left + (box.width - width) / 2, top: Math.round(box.top + (box.height - tagHeight) / 2) };
  if (width + 2 * textPadding <= box.width) drawTag(ctx, tag, theme.dim, theme);
}

function drawShade(ctx: CanvasRenderingContext2D, box: SpanBox, theme: Theme): void {
  const kind = spanKinds[box.kind];
  ctx.save();
  // A callback that a stop has interrupted has a slice, although it did not run.
  ctx.fillStyle = theme.hues[box.hue].idle;
  if (kind === 'stopped') ctx.fillRect(box.left, box.top, box.width, box.height);
  ctx.fillStyle = theme.foreground;
  ctx.fillRect(box.left, box.top, 1, box.height);
  ctx.globalAlpha = 0.2;
  ctx.fillRect(box.left, box.top, box.width, box.height);
  ctx.restore();
  drawCaption(ctx, t(spanTraits[kind].label), box, theme);
}

/** The time is not the program's, so it loses the color of the code that ran. The label of the strip stays readable above it. */
function drawCover(ctx: CanvasRenderingContext2D, { left, top, width, height }: Box, theme: Theme): void {
  const bandHeight = Math.round(height * 0.3);
  ctx.fillStyle = theme.hues[grayHue].fill;
  ctx.fillRect(left, top + height - bandHeight, width, bandHeight);
  ctx.fillStyle = theme.foreground;
  for (let x = Math.ceil(left / dotStep) * dotStep; x < left + width; x += dotStep) ctx.fillRect(x, top + height - 3, 2, 2);
}

function drawHatching(ctx: CanvasRenderingContext2D, box: Box, theme: Theme, scale: Scale): void {
  const left = Math.max(box.left, 0);
  const width = Math.min(box.left + box.width, scale.width) - left;
  drawGap(ctx, { left, top: box.top, width, height: box.height }, theme);
  drawCaption(ctx, t(spanTraits.gap.label), box, theme);
}

const hatchStep = 8;

/** `box` must be clipped to the canvas, because every line of the hatching is drawn separately. */
export function drawGap(ctx: CanvasRenderingContext2D, { left, top, width, height }: Box, theme: Theme): void {
  ctx.save();
  ctx.beginPath();
  ctx.rect(left, top, Math.max(width, 1), height);
  ctx.clip();
  ctx.beginPath();
  for (let x = left - height; x < left + width; x += hatchStep) {
    ctx.moveTo(x, top + height);
    ctx.lineTo(x + height, top);
  }
  ctx.strokeStyle = theme.foreground;
  ctx.globalAlpha = 0.35;
  ctx.lineWidth = 1;
  ctx.stroke();
  ctx.restore();
}

function drawBracket(ctx: CanvasRenderingContext2D, box: Box, theme: Theme): void {
  ctx.fillStyle = theme.dim;
  ctx.fillRect(box.left, box.top - 3, box.width, 1);
  ctx.fillRect(box.left, box.top - 3, 1, 4);
  ctx.fillRect(box.left + box.width - 1, box.top - 3, 1, 4);
}
