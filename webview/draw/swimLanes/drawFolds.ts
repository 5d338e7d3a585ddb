// Draws the folded stretches of time: a veil between two dashed lines on the lanes, and their length on the axis.

import type { Fold } from '../../../src/layout/folds.ts';
import { spanOf } from '../../../src/layout/timeWindow.ts';
import { formatDuration } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import type { Theme } from '../../theme/theme.ts';
import { type Scale, xOf, yOf } from '../scale.ts';
import { type Tag, tagWidth } from '../threads/tags.ts';

export function drawFolds(ctx: CanvasRenderingContext2D, scale: Scale, theme: Theme): void {
  const bottom = Math.min(scale.height, yOf(scale, scale.rows.length));
  for (const fold of drawnFolds(scale)) {
    const [left, right] = edgesOf(fold, scale);
    const isQuiet = (fold.kind === 'pause' || fold.kind === 'idle') && fold.hides === undefined;
    if (isQuiet) {
      // There can be many, and no bar is in them.
      ctx.fillStyle = theme.rowLine;
      ctx.fillRect(left, 0, right - left, bottom);
      continue;
    }
    // A fold between lanes has no bars to veil, but can have the note below them.
    ctx.globalAlpha = fold.hides === undefined ? 0.55 : 0;
    ctx.fillStyle = theme.background;
    ctx.fillRect(left, 0, right - left, bottom);
    ctx.globalAlpha = 1;
    ctx.strokeStyle = theme.dim;
    ctx.lineWidth = 1;
    ctx.setLineDash([3, 4]);
    ctx.beginPath();
    for (const x of [left, right]) {
      ctx.moveTo(x + 0.5, 0);
      ctx.lineTo(x + 0.5, bottom);
    }
    ctx.stroke();
    ctx.setLineDash([]);
  }
}

export function foldLabel(fold: Fold): string {
  const duration = formatDuration(spanOf(fold));
  if (fold.hides !== undefined) return `${fold.hides} · ${duration}`;
  if (fold.kind === 'pause') return lengthLabel(fold);
  if (fold.kind === 'idle') return t('no request for {0}', duration);
  return fold.kind === 'starting' ? t('{0} starting', duration) : t('{0} waiting', duration);
}

function lengthLabel(fold: Fold): string {
  return `⋯ ${formatDuration(spanOf(fold))} ⋯`;
}

/** Above each fold that is wholly in view. Next to another one, a label gets shorter, but never so that it reads as a time of the axis. */
export function foldTags(ctx: CanvasRenderingContext2D, scale: Scale): readonly Tag[] {
  const shown = drawnFolds(scale).filter((fold) => edgesOf(fold, scale).every((x) => x >= 0 && x <= scale.width));
  const middles = shown.map((fold) => (xOf(scale, fold.fromNs) + xOf(scale, fold.toNs)) / 2);
  return shown.flatMap((fold, at) => {
    // Each label stays on its side of the middle between two folds.
    const from = at === 0 ? 0 : (middles[at - 1] + middles[at]) / 2;
    const to = at === shown.length - 1 ? scale.width : (middles[at] + middles[at + 1]) / 2;
    const text = [foldLabel(fold), fold.hides ?? lengthLabel(fold), '⋯'].find((each) => tagWidth(ctx, each) <= to - from);
    if (text === undefined) return [];
    const width = tagWidth(ctx, text);
    return [{ text, width, top: 0, left: Math.max(from, Math.min(to - width, middles[at] - width / 2)) }];
  });
}

function drawnFolds({ folds = [] }: Scale): readonly Fold[] {
  return folds.filter(({ kind }) => kind !== 'undrawn');
}

function edgesOf({ fromNs, toNs }: Fold, scale: Scale): readonly number[] {
  return [fromNs, toNs].map((timeNs) => Math.max(-2, Math.min(scale.width + 2, Math.round(xOf(scale, timeNs)))));
}
