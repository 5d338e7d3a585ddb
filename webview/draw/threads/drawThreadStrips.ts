// Draws the strips of threads: a tint while the thread exists, and in each pixel a column as high as the share of time it ran.
// The time in which it was blocked in a call is stacked on that, and then its wait for a CPU.

import type { Tile } from '../../../src/layout/geometry.ts';
import { grayHue } from '../../../src/layout/hue.ts';
import type { Interval, ShareColumns, ThreadStrip } from '../../../src/layout/threads/threadGeometry.ts';
import { countBefore } from '../../../src/model/columns/binarySearch.ts';
import type { Theme } from '../../theme/theme.ts';
import { fillColumns } from '../fillColumns.ts';
import { hatchOf } from '../hatch.ts';
import { barHeightOf, barTopOf, isRowVisible, type Scale, xOf } from '../scale.ts';
import { fitText, setFont, textWidth } from '../text.ts';

/** So that the shortest slice is still visible. */
const minColumnHeight = 2;
const minSolidWidth = 3;
/** The first few letters of a name say nothing. */
const minShortenedWidth = 56;
const textPadding = 5;
/** Keeps a name readable on the patterns of states. */
const haloWidth = 4;

/** By pixel. Shared by all strips, because allocating them takes longer than filling them. */
interface Buffers {
  readonly shares: Float32Array;
  readonly busy: Uint8Array;
  readonly user: Uint8Array;
}

export function drawThreadTints(ctx: CanvasRenderingContext2D, tile: Tile, screen: Scale, theme: Theme): void {
  const scale = scaleOf(tile, screen);
  for (const strip of tile.threads) if (isRowVisible(scale, strip.row)) drawLives(ctx, strip, scale, theme);
}

export function drawThreadColumns(ctx: CanvasRenderingContext2D, tile: Tile, screen: Scale, theme: Theme): void {
  const scale = scaleOf(tile, screen);
  const pixels = Math.ceil(scale.width);
  const buffers = { shares: new Float32Array(pixels), busy: new Uint8Array(pixels), user: new Uint8Array(pixels) };
  for (const strip of tile.threads) {
    if (!isRowVisible(scale, strip.row)) continue;
    drawColumns(ctx, strip, buffers, scale, theme);
    drawNames(ctx, strip, buffers.busy, scale, theme);
  }
}

function scaleOf(tile: Tile, screen: Scale): Scale {
  return { ...screen, fromNs: screen.fromNs - tile.originNs, scrollTop: Math.round(screen.scrollTop) };
}

/** Ends just outside of the canvas, so that no edge appears where an interval continues. */
function pixelsOf({ from, to }: Interval, scale: Scale): readonly [left: number, width: number] {
  const left = Math.max(-1, Math.round(xOf(scale, from)));
  return [left, Math.min(scale.width + 1, Math.round(xOf(scale, to))) - left];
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

/** A tile has up to two columns per pixel. Drawn separately, they would be blurred. */
function sharesByPixel({ from, to, share }: ShareColumns, { fromNs, nsPerPixel }: Scale, shares: Float32Array): Float32Array {
  shares.fill(0);
  const end = countBefore(from.length, (i) => from[i] <= fromNs + shares.length * nsPerPixel);
  for (let i = countBefore(end, (each) => to[each] < fromNs); i < end; i++) {
    let left = Math.max(0, (from[i] - fromNs) / nsPerPixel);
    let right = Math.min(shares.length, (to[i] - fromNs) / nsPerPixel);
    // Next to idle time, a wide slice has a straight edge instead of a lower column.
    if (right - left >= minSolidWidth) {
      if (i === 0 || from[i] - to[i - 1] > nsPerPixel) left = Math.round(left);
      if (i === from.length - 1 || from[i + 1] - to[i] > nsPerPixel) right = Math.round(right);
    }
    for (let x = Math.floor(left); x < right; x++) shares[x] += share[i] * (Math.min(right, x + 1) - Math.max(left, x));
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

/** Lowers or raises the columns that are hidden to their left neighbor, so that they need no rectangles of their own. */
function levelHidden(heights: Uint8Array, inFront: Uint8Array): Uint8Array {
  for (let x = 1; x < heights.length; x++) if (heights[x] <= inFront[x]) heights[x] = heights[x - 1] <= inFront[x] ? heights[x - 1] : 0;
  return heights;
}

function drawColumns(ctx: CanvasRenderingContext2D, strip: ThreadStrip, { shares, busy, user }: Buffers, scale: Scale, theme: Theme): void {
  const fullHeight = barHeightOf(scale, strip.row);
  const bottom = barTopOf(scale, strip.row) + fullHeight;
  fillHeights(busy, sharesByPixel(strip.busy, scale, shares), fullHeight);
  fillHeights(user, sharesByPixel(strip.user, scale, shares), fullHeight);
  const faint = strip.unrecorded.from.length > 0 ? stackOn(busy, sharesByPixel(strip.unrecorded, scale, shares), fullHeight) : null;
  if (strip.states.from.length > 0) {
    const limits = drawStates(ctx, strip, shares, scale, theme);
    for (const heights of faint === null ? [busy, user] : [faint, busy, user])
      for (let x = 0; x < heights.length; x++) heights[x] = Math.min(heights[x], limits[x]);
  }
  ctx.fillStyle = theme.hues[strip.hue].calling;
  if (faint !== null) fillColumns(ctx, faint, bottom);
  ctx.fillStyle = theme.hues[grayHue].fill;
  fillColumns(ctx, levelHidden(busy.slice(), user), bottom);
  ctx.fillStyle = theme.hues[strip.hue].fill;
  fillColumns(ctx, user, bottom);
}

/** Returns by pixel how high the columns of running code may be. */
function drawStates(
  ctx: CanvasRenderingContext2D,
  { row, hue, states }: ThreadStrip,
  shares: Float32Array,
  scale: Scale,
  theme: Theme,
): Uint8Array {
  const fullHeight = barHeightOf(scale, row);
  const [running, blocked, offCpu, cpuWait] = [states.running, states.blocked, states.offCpu, states.cpuWait].map((share) => {
    const heights = new Uint8Array(shares.length);
    fillHeights(heights, sharesByPixel({ ...states, share }, scale, shares), fullHeight);
    return heights;
  });
  const layers = [
    [cpuWait, hatchOf(ctx, theme, hue, 'faintLines')],
    [offCpu, theme.hues[hue].waiting],
    [blocked, hatchOf(ctx, theme, hue, 'dots')],
  ] as const;
  for (const [heights, style] of layers) {
    ctx.fillStyle = style;
    fillColumns(ctx, heights, barTopOf(scale, row) + fullHeight);
  }
  return running.map((height, x) => (cpuWait[x] > 0 ? height : fullHeight));
}

/** `solid`: by pixel, the height of the running code. */
function drawNames(ctx: CanvasRenderingContext2D, strip: ThreadStrip, solid: Uint8Array, scale: Scale, theme: Theme): void {
  const [top, height] = [barTopOf(scale, strip.row), barHeightOf(scale, strip.row)];
  if (strip.labels.length === 0) return;
  setFont(ctx, `600 12px ${theme.font}`);
  ctx.textBaseline = 'middle';
  for (const label of strip.labels) {
    const [left, width] = pixelsOf(label, scale);
    const room = width - 2 * textPadding;
    if (room <= 0) continue;
    const colors = theme.hues[label.isUserCode ? strip.hue : grayHue];
    // Separates the slice from the next one.
    ctx.fillStyle = colors.calling;
    ctx.fillRect(left + width - 1, top, 1, height);
    const whole = label.texts.find((text) => textWidth(ctx, text) <= room);
    const text = whole ?? (room < minShortenedWidth ? '' : fitText(ctx, label.texts.at(-1)!, room));
    if (text === '') continue;
    const textLeft = left + textPadding + 1;
    const isOnFill = solid
      .subarray(Math.max(0, textLeft), textLeft + textWidth(ctx, text))
      .every((each) => each >= height - minColumnHeight);
    ctx.strokeStyle = colors.idle;
    ctx.lineWidth = haloWidth;
    ctx.lineJoin = 'round';
    if (!isOnFill) ctx.strokeText(text, textLeft, top + height / 2 + 0.5);
    ctx.fillStyle = isOnFill ? colors.text : theme.foreground;
    ctx.fillText(text, textLeft, top + height / 2 + 0.5);
  }
}
