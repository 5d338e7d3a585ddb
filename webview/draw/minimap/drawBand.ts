// Draws a band of the minimap: steps in the color of their thread, solid while code ran and tinted while it waited.

import type { CssPixels, Nanoseconds } from '../../../src/model/units.ts';
import type { BandSegment } from '../../../src/protocol/runStory.ts';
import { formatDuration } from '../../../src/text/format.ts';
import type { Theme } from '../../theme/theme.ts';
import { setFont, textWidth } from '../text.ts';

export interface BandScale {
  readonly top: CssPixels;
  readonly height: CssPixels;
  xOf(timeNs: Nanoseconds): CssPixels;
}

export interface Band {
  readonly segments: readonly BandSegment[];
  /** The id of the action to emphasize; null for none. */
  readonly highlighted: string | null;
}

const padding = 6;
const fadedAlpha = 0.15;
/** Narrower segments have no gap between them. */
const minSeparateWidth = 10;

/** Where short steps are combined, the height of the solid part is the share of the time in which code ran. */
export function drawBand(ctx: CanvasRenderingContext2D, { segments, highlighted }: Band, scale: BandScale, theme: Theme): void {
  const { top, height } = scale;
  for (const segment of segments) {
    const { fromNs, toNs, runningNs, largest } = segment;
    const left = Math.round(scale.xOf(fromNs));
    const width = Math.round(scale.xOf(toNs)) - left;
    const colors = theme.hues[largest.hue];
    const solid = Math.round((runningNs / (toNs - fromNs)) * height);
    ctx.fillStyle = theme.background;
    ctx.fillRect(left, top, width, height);
    ctx.globalAlpha = highlighted === null || highlighted === largest.action.id ? 1 : fadedAlpha;
    const inner = width < minSeparateWidth ? width : width - 1;
    ctx.fillStyle = colors.waiting;
    ctx.fillRect(left, top, inner, height - solid);
    ctx.fillStyle = colors.fill;
    ctx.fillRect(left, top + height - solid, inner, solid);
    if (theme.outlined || highlighted === largest.action.id) for (const y of [top, top + height - 1]) ctx.fillRect(left, y, inner, 1);
    ctx.globalAlpha = 1;
  }
  drawLabels(ctx, { segments, highlighted }, scale, theme);
}

function drawLabels(ctx: CanvasRenderingContext2D, { segments, highlighted }: Band, scale: BandScale, theme: Theme): void {
  setFont(ctx, `600 11px ${theme.font}`);
  ctx.textBaseline = 'middle';
  const y = scale.top + scale.height / 2;
  for (const segment of joinRepeats(segments, scale.xOf)) {
    const { fromNs, toNs, runningNs, largest } = segment;
    const left = Math.round(scale.xOf(fromNs));
    const width = Math.round(scale.xOf(toNs)) - left;
    if (width <= 4 * padding) continue;
    const label = fittingLabel(ctx, segment, width - 1.5 * padding);
    const colors = theme.hues[largest.hue];
    const isFaded = highlighted !== null && highlighted !== largest.action.id;
    // Covers the gaps between repeats.
    ctx.fillStyle = runningNs > 0 ? colors.fill : colors.waiting;
    if (!isFaded) ctx.fillRect(left + padding, y - 5, textWidth(ctx, label), 11);
    ctx.globalAlpha = isFaded ? fadedAlpha : 1;
    ctx.fillStyle = runningNs > 0 ? colors.text : theme.foreground;
    ctx.fillText(label, left + padding, y + 0.5);
    ctx.globalAlpha = 1;
  }
}

/** Drops the duration, and then all but the first word, and then its end. */
function fittingLabel(ctx: CanvasRenderingContext2D, { largest: { action, ns }, repeats }: LabeledSegment, width: CssPixels): string {
  const { shortLabel } = action;
  const [word] = shortLabel.split(' ');
  const counted = repeats > 1 ? `${shortLabel} ×${repeats}` : shortLabel;
  const labels = [
    `${counted}  ${formatDuration(ns)}`,
    counted,
    shortLabel,
    word,
    ...[14, 10, 7, 5].map((length) => `${word.slice(0, length)}…`),
  ];
  return labels.find((label) => textWidth(ctx, label) <= width) ?? '';
}

/** A wider segment has room for its own label. */
const maxWidth = 80;
/** Narrower segments between two repeats don't end the loop, if they take less than `maxGapShare` of a repeat. */
const minWidth = 8;
const maxGapShare = 1 / 4;

type LabeledSegment = BandSegment & { readonly repeats: number };

/**
 * Joins the repeated steps of a loop, which are too narrow for a label each.
 * The segments to label. The duration of a joined one is the sum of its repeats.
 */
export function joinRepeats(segments: readonly BandSegment[], xOf: (timeNs: Nanoseconds) => CssPixels): LabeledSegment[] {
  const joined: LabeledSegment[] = [];
  for (const segment of segments) {
    const { fromNs, toNs, largest } = segment;
    const width = xOf(toNs) - xOf(fromNs);
    if (width < minWidth) continue;
    const last = joined.at(-1);
    if (last?.largest.action.id === largest.action.id && width < maxWidth && fromNs - last.toNs < (toNs - fromNs) * maxGapShare)
      joined[joined.length - 1] = {
        ...last,
        toNs,
        repeats: last.repeats + Number(isRepeat(last, segment)),
        largest: { ...largest, ns: last.largest.ns + largest.ns },
      };
    else joined.push({ ...segment, repeats: 1 });
  }
  return joined;
}

/** Code that runs or loads can be split into several steps, and so can one wait. */
function isRepeat({ largest: { select } }: BandSegment, { largest: next }: BandSegment): boolean {
  return next.action.state === 'waiting' && (next.select.kind !== select.kind || next.select.index !== select.index);
}
