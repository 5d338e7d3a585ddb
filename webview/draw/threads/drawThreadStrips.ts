// Draws the strips of threads: a tint while the thread exists, and in each pixel a column as high as the share of time it ran.
// The time in which it was blocked in a call is stacked on that, and then its wait for a CPU.

import type { Box } from '../../../src/layout/diagram/shapes.ts';
import type { Tile } from '../../../src/layout/geometry.ts';
import { grayHue } from '../../../src/layout/hue.ts';
import type { ShareColumns, ThreadStrip } from '../../../src/layout/threads/threadGeometry.ts';
import { countBefore } from '../../../src/model/columns/binarySearch.ts';
import type { Theme } from '../../theme/theme.ts';
import { type ColumnLayer, fillColumns } from '../fillColumns.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale, xOf } from '../scale.ts';
import { drawStripNames, pixelsOf } from './drawStripNames.ts';

/** So that the shortest slice is still visible. */
const minColumnHeight = 2;
const minSolidWidth = 3;

/** By pixel. Shared by all strips, because allocating them takes longer than filling them. */
interface Buffers {
  readonly shares: Float32Array;
  readonly busy: Uint8Array;
  readonly user: Uint8Array;
  /** Both for `running`, `blocked`, `offCpu` and `cpuWait`. */
  readonly stateShares: readonly Float32Array[];
  readonly stateHeights: readonly Uint8Array[];
}

export function drawThreadTints(ctx: CanvasRenderingContext2D, tile: Tile, screen: Scale, theme: Theme): void {
  const scale = scaleOf(tile, screen);
  for (const strip of tile.threads) if (isRowVisible(scale, strip.row)) drawLives(ctx, strip, scale, theme);
}

/** Draws the names on the strips, and returns their room. */
type DrawNames = () => readonly Box[];

/** Call the result after all else that lies on the strips. */
export function drawThreadColumns(ctx: CanvasRenderingContext2D, tile: Tile, screen: Scale, theme: Theme): DrawNames {
  const scale = scaleOf(tile, screen);
  const pixels = Math.ceil(scale.width);
  const [shares, ...stateShares] = Array.from({ length: 5 }, () => new Float32Array(pixels));
  const [busy, user, ...stateHeights] = Array.from({ length: 6 }, () => new Uint8Array(pixels));
  const buffers = { shares, busy, user, stateShares, stateHeights };
  const named: { readonly strip: ThreadStrip; readonly solid: Uint8Array }[] = [];
  for (const strip of tile.threads) {
    if (!isRowVisible(scale, strip.row)) continue;
    drawColumns(ctx, strip, buffers, scale, theme);
    if (strip.labels.length > 0) named.push({ strip, solid: busy.slice() });
  }
  return () => named.flatMap(({ strip, solid }) => drawStripNames(ctx, strip, { solid, marks: tile.marks }, scale, theme));
}

function scaleOf(tile: Tile, screen: Scale): Scale {
  return { ...screen, fromNs: screen.fromNs - tile.originNs, scrollTop: Math.round(screen.scrollTop) };
}

function drawLives(ctx: CanvasRenderingContext2D, { row, hue, lives }: ThreadStrip, scale: Scale, theme: Theme): void {
  const [top, height] = [barTopOf(scale, row), barHeightOf(scale, row)];
  ctx.fillStyle = theme.hues[hue].idle;
  ctx.strokeStyle = theme.hues[hue].fill;
  ctx.lineWidth = 1;
  for (const life of lives) {
    const [left, width] = pixelsOf(life, scale);
    if (width <= 0) continue;
    ctx.fillRect(left, top, width, height);
    if (theme.outlined) ctx.strokeRect(left + 0.5, top - 0.5, width - 1, height + 1);
  }
}

function visibleColumns({ from, to }: Omit<ShareColumns, 'share'>, scale: Scale): readonly [first: number, end: number] {
  const end = countBefore(from.length, (i) => xOf(scale, from[i]) <= scale.width);
  return [countBefore(end, (i) => xOf(scale, to[i]) < 0), end];
}

/** How much of the pixel `x` is between two edges. `Math.min` and `Math.max` are slower, because they handle NaN and −0. */
function overlapOf(x: number, left: number, right: number): number {
  return (right < x + 1 ? right : x + 1) - (left > x ? left : x);
}

/** A tile has up to two columns per pixel. Drawn separately, they would be blurred. */
function sharesByPixel({ from, to, share }: ShareColumns, scale: Scale, shares: Float32Array): Float32Array {
  shares.fill(0);
  const [first, end] = visibleColumns({ from, to }, scale);
  for (let i = first; i < end; i++) {
    let left = Math.max(0, xOf(scale, from[i]));
    let right = Math.min(shares.length, xOf(scale, to[i]));
    // Next to idle time, a wide slice has a straight edge instead of a lower column.
    if (right - left >= minSolidWidth) {
      if (i === 0 || left - xOf(scale, to[i - 1]) > 1) left = Math.round(left);
      if (i === from.length - 1 || xOf(scale, from[i + 1]) - right > 1) right = Math.round(right);
    }
    for (let x = Math.floor(left); x < right; x++) shares[x] += share[i] * overlapOf(x, left, right);
  }
  return shares;
}

function fillHeights(heights: Uint8Array, shares: Float32Array, fullHeight: number): void {
  for (let x = 0; x < shares.length; x++) {
    const height = shares[x] < 1 ? (shares[x] * fullHeight + 0.5) | 0 : fullHeight;
    heights[x] = shares[x] > 0 && height < minColumnHeight ? minColumnHeight : height;
  }
}

/** `shares`: of the room above `heights`. */
function stackOn(heights: Uint8Array, shares: Float32Array, fullHeight: number): Uint8Array {
  return heights.map((height, x) => height + Math.round(Math.min(1, shares[x]) * (fullHeight - height)));
}

function drawColumns(ctx: CanvasRenderingContext2D, strip: ThreadStrip, buffers: Buffers, scale: Scale, theme: Theme): void {
  const { shares, busy, user } = buffers;
  const fullHeight = barHeightOf(scale, strip.row);
  const { fill, calling, waiting } = theme.hues[strip.hue];
  fillHeights(busy, sharesByPixel(strip.busy, scale, shares), fullHeight);
  fillHeights(user, sharesByPixel(strip.user, scale, shares), fullHeight);
  const layers: ColumnLayer[] = [
    { heights: user, color: fill },
    { heights: busy, color: theme.hues[grayHue].fill },
  ];
  if (strip.unrecorded.from.length > 0)
    layers.push({ heights: stackOn(busy, sharesByPixel(strip.unrecorded, scale, shares), fullHeight), color: calling });
  if (strip.states.from.length > 0) {
    const [running, blocked, offCpu, cpuWait] = heightsOfStates(strip, buffers, scale);
    for (const { heights } of layers) limitHeights(heights, running, cpuWait);
    layers.push(
      { heights: blocked, color: waiting, hatch: { kind: 'dots', color: fill } },
      { heights: offCpu, color: waiting },
      { heights: cpuWait, hatch: { kind: 'faintLines', color: fill } },
    );
  }
  fillColumns(ctx, layers, barTopOf(scale, strip.row), fullHeight);
}

/** Like {@link sharesByPixel}, for all states in one pass. */
function heightsOfStates({ row, states }: ThreadStrip, { stateShares, stateHeights }: Buffers, scale: Scale): readonly Uint8Array[] {
  const { from, to } = states;
  const [running, blocked, offCpu, cpuWait] = stateShares.map((shares) => shares.fill(0));
  const [first, end] = visibleColumns(states, scale);
  for (let i = first; i < end; i++) {
    const left = Math.max(0, xOf(scale, from[i]));
    const right = Math.min(running.length, xOf(scale, to[i]));
    for (let x = left | 0; x < right; x++) {
      const part = overlapOf(x, left, right);
      running[x] += states.running[i] * part;
      blocked[x] += states.blocked[i] * part;
      offCpu[x] += states.offCpu[i] * part;
      cpuWait[x] += states.cpuWait[i] * part;
    }
  }
  for (const [state, heights] of stateHeights.entries()) fillHeights(heights, stateShares[state], barHeightOf(scale, row));
  return stateHeights;
}

/** In a pixel that has states, code is only as high as the thread has really run. */
function limitHeights(heights: Uint8Array, running: Uint8Array, allStates: Uint8Array): void {
  for (let x = 0; x < heights.length; x++) if (allStates[x] > 0 && heights[x] > running[x]) heights[x] = running[x];
}
