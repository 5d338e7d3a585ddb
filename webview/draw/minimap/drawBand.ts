// Draws a band of the minimap: steps in the color of their thread, solid while code ran and tinted while it waited.

import type { CssPixels, Nanoseconds } from '../../../src/model/units.ts';
import type { BandSegment } from '../../../src/protocol/runStory.ts';
import { formatDuration } from '../../../src/text/format.ts';
import type { Theme } from '../../theme/theme.ts';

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
/** Narrower segments have no gap between them. */
const minSeparateWidth = 10;

/** Where short steps are combined, the height of the solid part is the share of the time in which code ran. */
export function drawBand(ctx: CanvasRenderingContext2D, { segments, highlighted }: Band, scale: BandScale, theme: Theme): void {
  const { top, height } = scale;
  ctx.font = `600 11px ${theme.font}`;
  ctx.textBaseline = 'middle';
  for (const segment of segments) {
    const { fromNs, toNs, runningNs, largest } = segment;
    const left = Math.round(scale.xOf(fromNs));
    const width = Math.round(scale.xOf(toNs)) - left;
    const colors = theme.hues[largest.hue];
    const solid = Math.round((runningNs / (toNs - fromNs)) * height);
    ctx.fillStyle = theme.background;
    ctx.fillRect(left, top, width, height);
    ctx.globalAlpha = highlighted === null || highlighted === largest.action.id ? 1 : 0.15;
    const inner = width < minSeparateWidth ? width : width - 1;
    ctx.fillStyle = colors.waiting;
    ctx.fillRect(left, top, inner, height - solid);
    ctx.fillStyle = colors.fill;
    ctx.fillRect(left, top + height - solid, inner, solid);
    if (theme.outlined || highlighted === largest.action.id) for (const y of [top, top + height - 1]) ctx.fillRect(left, y, inner, 1);
    ctx.fillStyle = solid === height ? colors.text : theme.foreground;
    if (width > 4 * padding) ctx.fillText(fittingLabel(ctx, segment, width - 1.5 * padding), left + padding, top + height / 2 + 0.5);
    ctx.globalAlpha = 1;
  }
}

/** Drops the duration, and then all but the first word, and then its end. */
function fittingLabel(ctx: CanvasRenderingContext2D, { largest: { action, ns } }: BandSegment, width: CssPixels): string {
  const { shortLabel } = action;
  const [word] = shortLabel.split(' ');
  const labels = [`${shortLabel}  ${formatDuration(ns)}`, shortLabel, word, ...[14, 10, 7, 5].map((length) => `${word.slice(0, length)}…`)];
  return labels.find((label) => ctx.measureText(label).width <= width) ?? '';
}
