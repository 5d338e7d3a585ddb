// Draws the background of the lanes: row separators, the time grid, and the texts of rows without slices.

import type { Row } from '../../src/layout/geometry.ts';
import { grayHue } from '../../src/layout/hue.ts';
import { t } from '../../src/text/translate.ts';
import type { Theme } from '../theme/theme.ts';
import { hatchOf } from './hatch.ts';
import { isSlim, middleOf, type Scale, visibleRowRange, xOf, yOf } from './scale.ts';
import { fitText, setFont, textWidth } from './text.ts';

const padding = 8;
const swatchWidth = 14;
const lowHeadingHeight = 16;

export interface RowBackground {
  readonly rows: readonly Row[];
  /** Times of the vertical grid lines. */
  readonly grid: readonly number[];
}

/** `hasChain`: the labels of a chain of causes need the place of the legend. */
export function drawRows(ctx: CanvasRenderingContext2D, background: RowBackground, scale: Scale, theme: Theme, hasChain = false): void {
  ctx.fillStyle = theme.background;
  ctx.fillRect(0, 0, scale.width, scale.height);
  const { first, end } = visibleRowRange(scale);
  const last = Math.min(end, background.rows.length);
  ctx.fillStyle = theme.gridLine;
  // Between the strips of threads, grid lines would look like messages.
  const lastStrip = background.rows.slice(first, last).findLastIndex(({ kind }) => kind === 'thread');
  const gridTop = lastStrip < 0 ? 0 : yOf(scale, first + lastStrip + 1);
  for (const timeNs of scale.folds ? [] : background.grid) ctx.fillRect(Math.round(xOf(scale, timeNs)), gridTop, 1, scale.height);
  setFont(ctx, `11px ${theme.font}`);
  ctx.textBaseline = 'middle';
  for (let at = first; at < last; at++) {
    const { kind, rowInGroup, startsBlock, note, legend, height } = background.rows[at];
    const isSeparated = kind !== 'thread' && rowInGroup === 0 && background.rows[at - 1]?.kind !== 'heading';
    ctx.fillStyle = startsBlock ? theme.gridLine : theme.rowLine;
    if (scale.folds ? startsBlock : isSeparated) ctx.fillRect(0, yOf(scale, at) - 1, scale.width, 1);
    ctx.fillStyle = theme.dim;
    if (note !== undefined) ctx.fillText(fitText(ctx, note, scale.width - 2 * padding), padding, middleOf(scale, at));
    // The labels of a strip lie on the legend if the strip is slim or the heading is low.
    const hasLabels = legend !== 'functions' && (isSlim(background.rows[at + 1]) || height <= lowHeadingHeight);
    if (legend === undefined || hasChain || hasLabels) continue;
    const hue = legend === 'functions' ? legendHue(background.rows, at) : (background.rows[at + 1]?.hue ?? 0);
    drawSwatches(ctx, Math.round(middleOf(scale, at)), swatchesOf(ctx, legend, hue, theme), scale, theme);
  }
  if (scale.folds) drawLaneLegend(ctx, background.rows, scale, theme);
}

/** Swim-lanes have no heading, so their legend takes the free room below them. Only real time has the strips of threads. */
function drawLaneLegend(ctx: CanvasRenderingContext2D, rows: readonly Row[], scale: Scale, theme: Theme): void {
  const y = Math.round(yOf(scale, rows.length)) + 2 * padding;
  if (rows.length === 0 || y + padding > scale.height) return;
  const hue = legendHue(rows, 0);
  const [running, calling, waiting, ready] = swatchesOf(ctx, 'functions', hue, theme);
  const hasStrips = !scale.picture && !rows.some(({ result }) => result !== undefined);
  const [, starved, blocked] = swatchesOf(ctx, 'threads', hue, theme);
  drawSwatches(
    ctx,
    y,
    [running, ...(scale.picture ? [] : [calling]), waiting, ready, ...(hasStrips ? [starved, blocked] : [])],
    scale,
    theme,
  );
}

/** The color of the first functions from a row on. They are those of another thread if the main one has none, as under a test runner. */
export function legendHue(rows: readonly Pick<Row, 'kind' | 'hue' | 'result'>[], from: number): number {
  for (let at = from; at < rows.length; at++) {
    const hasCalls = rows[at].kind === 'tasks' || rows[at].result !== undefined;
    if (hasCalls && rows[at].hue !== grayHue) return rows[at].hue;
  }
  return 0;
}

type Swatch = readonly [style: string | CanvasPattern, text: string];

function swatchesOf(ctx: CanvasRenderingContext2D, legend: Row['legend'], hue: number, theme: Theme): readonly Swatch[] {
  const { fill, calling, waiting, idle } = theme.hues[hue];
  if (legend !== 'functions')
    return [
      [fill, t('running')],
      legend === 'threads' ? [hatchOf(ctx, theme, hue, 'faintLines'), t('waiting for a CPU')] : [waiting, t('not on a CPU')],
      [hatchOf(ctx, theme, hue, 'dots'), t('blocked in a call')],
      [idle, t('idle')],
    ];
  return [
    [fill, t('running')],
    [calling, t('calling')],
    [waiting, t('waiting')],
    [hatchOf(ctx, theme, hue), t('ready')],
    [theme.hues[grayHue].fill, t('Node and libraries')],
  ];
}

function drawSwatches(ctx: CanvasRenderingContext2D, y: number, swatches: readonly Swatch[], scale: Scale, theme: Theme): void {
  let x = padding;
  for (const [style, text] of swatches) {
    const end = x + swatchWidth + 5 + textWidth(ctx, text);
    if (end > scale.width) return;
    ctx.fillStyle = theme.background;
    ctx.fillRect(x - padding, y - 8, end - x + 2 * padding, 16);
    ctx.fillStyle = style;
    ctx.fillRect(x, y - 5, swatchWidth, 10);
    ctx.fillStyle = theme.dim;
    ctx.fillText(text, x + swatchWidth + 5, y);
    x = Math.round(end) + 2 * padding;
  }
}
