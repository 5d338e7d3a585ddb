// Renders the timeline on two layered 2D canvases, behind an interface that allows other back ends.

import type { Box } from '../../src/layout/diagram/shapes.ts';
import type { Tile } from '../../src/layout/geometry.ts';
import type { TimelinePosition } from '../../src/protocol/timelineSource.ts';
import type { Theme } from '../theme/theme.ts';
import { drawCharts } from './drawCharts.ts';
import { drawCounterScales, drawCounters } from './drawCounters.ts';
import { drawMatches } from './drawMatches.ts';
import { drawRows, type RowBackground } from './drawRows.ts';
import { drawSlices, drawStrips } from './drawSlices.ts';
import { drawSpans } from './drawSpans.ts';
import { drawWaits } from './drawWaits.ts';
import { drawFocus, type Focus } from './focus/drawFocus.ts';
import type { Scale } from './scale.ts';
import { heightOf, yOf } from './scale.ts';
import { drawGiveUps } from './swimLanes/drawGiveUps.ts';
import { drawRowCaptions } from './swimLanes/drawRowCaptions.ts';
import { drawSwimLanes } from './swimLanes/drawSwimLanes.ts';
import { paintSteps } from './swimLanes/paintSteps.ts';
import { drawLabels } from './threads/drawLabels.ts';
import { drawMarks } from './threads/drawMarks.ts';
import { drawMessageLabels } from './threads/drawMessageLabels.ts';
import { areSparse, drawLifeLines, drawMessages, drawSelectedMessages } from './threads/drawMessages.ts';
import { drawThreadColumns, drawThreadTints } from './threads/drawThreadStrips.ts';
import { messagePaths } from './threads/messagePaths.ts';
import { type Tag, tagHeight } from './threads/tags.ts';

/** More strong lines would hide the threads. */
const maxMatchingLines = 40;

interface Scene {
  readonly background: RowBackground;
  /** Null until the first tile has been fetched. */
  readonly tile: Tile | null;
  readonly selectedMessages: ReadonlySet<number>;
  /** Unless a message or a whole lane is selected. */
  readonly selectedBar?: TimelinePosition | null;
  /** In logical time: the position of the selected step. */
  readonly selectedStep?: number;
  /** A chain of causes needs the gaps between the threads for its own labels. */
  readonly hasChain?: boolean;
  /** The strips on which a box of concurrent events has its own label. */
  readonly boxedRows?: ReadonlySet<number>;
}

export interface Renderer {
  /** @param width - in CSS pixels, as `height` */
  resize(width: number, height: number): void;
  /** Returns the room that flags must leave free. */
  drawScene(scene: Scene, scale: Scale, theme: Theme): readonly Box[];
  /** Draws the top layer, which changes with every pointer move, unlike the scene. */
  drawFocus(focus: Focus, scale: Scale, theme: Theme): void;
}

export function createCanvasRenderer(scene: HTMLCanvasElement, focus: HTMLCanvasElement): Renderer {
  const sceneContext = context2d(scene, { alpha: false });
  const focusContext = context2d(focus, {});
  /** The names of marks and measures in the scene, which the labels of the top layer must not cover. */
  let tags: readonly Tag[] = [];
  return {
    resize(width, height) {
      resizeCanvas(sceneContext, width, height);
      resizeCanvas(focusContext, width, height);
    },
    drawScene(scene, scale, theme) {
      const { background, tile, selectedMessages, selectedStep = -1 } = scene;
      drawRows(sceneContext, background, scale, theme, scene.hasChain);
      tags = [];
      const selected = { step: selectedStep, messages: selectedMessages };
      const taken = scale.picture ? paintSteps(sceneContext, scale.picture, selected, scale, theme) : [];
      if (scale.picture) drawGiveUps(sceneContext, scale, theme);
      if (tile === null) return taken;
      const texts = scale.picture ? { labels: [], names: taken } : drawTile(sceneContext, tile, scene, scale, theme);
      drawPinned(sceneContext, tile, scale, theme, (pinned, own) => this.drawScene({ ...scene, tile: pinned }, own, theme));
      tags = texts.labels;
      return texts.names;
    },
    drawFocus: (data, scale, theme) => drawFocus(focusContext, data, scale, theme, tags),
  };
}

interface DrawnTexts {
  /** The names of marks and measures. */
  readonly labels: readonly Tag[];
  /** The room of the texts that flags must leave free. */
  readonly names: readonly Box[];
}

function drawTile(ctx: CanvasRenderingContext2D, tile: Tile, scene: Scene, scale: Scale, theme: Theme): DrawnTexts {
  const { background, selectedMessages, selectedBar = null } = scene;
  if (scale.folds) {
    const captions = drawSwimLanes(ctx, tile, { messages: selectedMessages, bar: selectedBar }, scale, theme);
    return { labels: captions, names: captions.map(({ left, top, width }) => ({ x: left, y: top, width, height: tagHeight })) };
  }
  const messages = { lines: scene.hasChain ? { ...tile.messages, labels: [] } : tile.messages, paths: messagePaths(tile, scale) };
  // A few lines cross idle threads, so that their receivers are clear. Many would look like work.
  if (!areSparse(messages, scale)) drawMessages(ctx, messages, scale, theme);
  drawThreadTints(ctx, tile, scale, theme);
  if (areSparse(messages, scale)) drawMessages(ctx, messages, scale, theme);
  drawLifeLines(ctx, tile, scale, theme);
  const threads = tile.threads.map((strip) => (scene.boxedRows?.has(strip.row) ? { ...strip, labels: [] } : strip));
  const drawNames = drawThreadColumns(ctx, { ...tile, threads }, scale, theme);
  drawCounters(ctx, tile, scale, theme);
  drawCounterScales(ctx, background.rows, scale, theme);
  drawCharts(ctx, tile, scale, theme);
  drawWaits(ctx, tile, scale, theme);
  drawStrips(ctx, tile, scale, theme);
  drawSlices(ctx, tile, scale, theme);
  drawSpans(ctx, tile, scale, theme);
  drawRowCaptions(ctx, scale, theme);
  const names = drawNames();
  drawSelectedMessages(ctx, messages, selectedMessages, theme);
  const labels = drawLabels(ctx, tile, scale, theme);
  drawMessageLabels(ctx, messages, labels, scale, theme);
  drawMarks(ctx, tile, scale, theme);
  drawMatches(ctx, tile, scale, theme);
  const matching = new Set(tile.matchingMessages);
  if (matching.size <= maxMatchingLines) drawSelectedMessages(ctx, messages, matching, theme);
  return { labels, names };
}

export function context2d(canvas: HTMLCanvasElement, settings: CanvasRenderingContext2DSettings): CanvasRenderingContext2D {
  const context = canvas.getContext('2d', settings);
  if (context === null) throw new Error('Cannot create a 2D canvas context in this browser.');
  return context;
}

/** Sizes the bitmap in device pixels and scales the context so that drawing uses CSS pixels. */
export function resizeCanvas(context: CanvasRenderingContext2D, width: number, height: number): void {
  const { canvas } = context;
  const [columns, rows] = [width, height].map((pixels) => Math.max(1, Math.round(pixels * devicePixelRatio)));
  // Any assignment clears the canvas.
  if (canvas.width !== columns) canvas.width = columns;
  if (canvas.height !== rows) canvas.height = rows;
  context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
}

/**
 * Draws the pinned rows that stick to an edge, over the rows that scroll behind them.
 * @param draw - draws a whole scene, which is clipped to the row
 */
function drawPinned(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme, draw: (tile: Tile, scale: Scale) => void): void {
  for (const pinned of tile.pinned ?? []) {
    const { firstRow, endRow } = pinned.request;
    const top = scale.stuck?.get(firstRow);
    if (top === undefined) continue;
    const bottom = yOf(scale, endRow - 1) + heightOf(scale, endRow - 1);
    ctx.save();
    ctx.beginPath();
    ctx.rect(0, top, scale.width, bottom - top);
    ctx.clip();
    draw(pinned, { ...scale, stuck: undefined, scrollTop: scale.rows[firstRow].y - top });
    ctx.restore();
    ctx.fillStyle = theme.dim;
    for (const y of [top - 1, bottom]) ctx.fillRect(0, y, scale.width, 1);
  }
}
