// Draws the minimap: what the program ran and awaited, the critical path below it, and ticks for findings.

import { type Fold, foldTime, foldWindow, withMargins } from '../../../src/layout/folds.ts';
import { grayHue } from '../../../src/layout/hue.ts';
import { fractionAt, type TimeWindow } from '../../../src/layout/timeWindow.ts';
import type { RunStory } from '../../../src/protocol/runStory.ts';
import type { Minimap } from '../../../src/protocol/timelineSource.ts';
import type { Theme } from '../../theme/theme.ts';
import { drawBreaks } from '../drawBreaks.ts';
import { drawGap } from '../drawSpans.ts';
import { type BandScale, drawBand } from './drawBand.ts';

export interface MinimapScale {
  readonly bounds: TimeWindow;
  readonly folds: readonly Fold[];
  readonly durationNs: number;
  /** The loaded part of a long run; null if all of it is loaded. */
  readonly loaded: TimeWindow | null;
  /** The times of the standstills, ascending. */
  readonly breaks?: readonly number[];
  readonly width: number;
  readonly height: number;
}

export interface MinimapData {
  readonly map: Minimap;
  readonly story: RunStory | null;
  readonly highlightedAction: string | null;
}

/** A lower minimap shows only the critical path. */
export const minHeightOfBothBands = 32;

/** A folded start-up is as wide as this part of the rest of the run. */
const startUpShare = 1 / 6;

/** Only if it would take most of the width. */
export function foldStartUp(startUpNs: number, durationNs: number): readonly Fold[] {
  const restNs = durationNs - startUpNs;
  if (restNs <= 0 || startUpNs <= restNs) return [];
  return withMargins([{ kind: 'starting', fromNs: 0, toNs: startUpNs, shownNs: restNs * startUpShare }], durationNs);
}

export function minimapX(scale: MinimapScale, timeNs: number): number {
  return fractionAt(foldWindow(scale.folds, scale.bounds), foldTime(scale.folds, timeNs)) * scale.width;
}

export function drawMinimap(ctx: CanvasRenderingContext2D, data: MinimapData, scale: MinimapScale, theme: Theme): void {
  const { map, story, highlightedAction } = data;
  const xOf = (timeNs: number): number => minimapX(scale, timeNs);
  const margin = Math.round(scale.height / 8);
  const hasBothBands = scale.height >= minHeightOfBothBands;
  const height = hasBothBands ? Math.floor(scale.height / 2) - margin - 2 : scale.height - 2 * margin;
  const [program, path] = [margin, scale.height - margin - height].map((top) => ({ top, height, xOf }));
  ctx.fillStyle = theme.background;
  ctx.fillRect(0, 0, scale.width, scale.height);
  ctx.fillStyle = theme.hues[grayHue].idle;
  for (const { top } of [program, path]) ctx.fillRect(xOf(0), top, xOf(scale.durationNs) - xOf(0), height);
  drawActivity(ctx, map, program, scale.durationNs, theme);
  if (scale.loaded !== null) drawUnloaded(ctx, scale, scale.loaded, theme);
  if (story !== null && hasBothBands) drawBand(ctx, { segments: story.program, highlighted: null }, program, theme);
  if (story !== null) drawBand(ctx, { segments: story.path, highlighted: highlightedAction }, path, theme);
  const folded = scale.folds.filter(({ kind }) => kind !== 'undrawn').map(({ fromNs, toNs }) => (fromNs + toNs) / 2);
  drawBreaks(ctx, [...folded, ...(scale.breaks ?? [])].sort((a, b) => a - b).map(xOf), 1, scale.height - 1, theme);
  ctx.fillStyle = theme.alarm;
  for (const { flag } of story?.findings ?? []) ctx.fill(new Path2D(`M${xOf(flag.fromNs)} ${Math.max(4, margin - 1)}l-4 -5h8z`));
}

/** How busy the busiest process was. It stays visible where the top-level code had ended, as in a server, or has not been analyzed yet. */
function drawActivity(ctx: CanvasRenderingContext2D, { series }: Minimap, band: BandScale, durationNs: number, theme: Theme): void {
  const columns = series[0]?.values.length ?? 0;
  for (let column = 0; column < columns; column++) {
    const { hue, values } = series.reduce((busiest, each) => (each.values[column] > busiest.values[column] ? each : busiest));
    if (values[column] <= 0) continue;
    const height = Math.ceil(Math.min(1, values[column]) * band.height);
    const [left, right] = [column, column + 1].map((edge) => Math.round(band.xOf((edge / columns) * durationNs)));
    ctx.fillStyle = theme.hues[hue].calling;
    ctx.fillRect(left, band.top + band.height - height, Math.max(1, right - left), height);
  }
}

function drawUnloaded(ctx: CanvasRenderingContext2D, scale: MinimapScale, loaded: TimeWindow, theme: Theme): void {
  for (const [fromNs, toNs] of [
    [0, loaded.fromNs],
    [loaded.toNs, scale.durationNs],
  ]) {
    const left = minimapX(scale, fromNs);
    if (toNs > fromNs) drawGap(ctx, { left, top: 0, width: minimapX(scale, toNs) - left, height: scale.height }, theme);
  }
}
