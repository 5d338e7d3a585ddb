// Names the long slices on the strip of a thread, beside its marks.

import type { Box } from '../../../src/layout/diagram/shapes.ts';
import type { Tile } from '../../../src/layout/geometry.ts';
import { grayHue } from '../../../src/layout/hue.ts';
import type { Interval, ThreadStrip } from '../../../src/layout/threads/threadGeometry.ts';
import type { Theme } from '../../theme/theme.ts';
import { barHeightOf, barTopOf, type Scale, xOf } from '../scale.ts';
import { fitText, setFont, textWidth } from '../text.ts';
import { tagHeight } from './tags.ts';

/** The first few letters of a name say nothing. */
const minShortenedWidth = 56;
const textPadding = 5;
/** A column that lacks no more than this still looks solid. */
const solidSlack = 2;
/** On a higher strip, names pass below the marks. */
const minHeightForBoth = 26;

type Stretch = readonly [left: number, width: number];

interface Surroundings {
  /** By pixel, the height of the running code. */
  readonly solid: Uint8Array;
  readonly marks: Tile['marks'];
}

/** Returns the room of the names that it has drawn. */
export function drawStripNames(
  ctx: CanvasRenderingContext2D,
  strip: ThreadStrip,
  { solid, marks }: Surroundings,
  scale: Scale,
  theme: Theme,
): readonly Box[] {
  const top = barTopOf(scale, strip.row);
  const height = barHeightOf(scale, strip.row);
  const obstacles = height < minHeightForBoth ? marksOfRow(marks, strip.row, scale) : [];
  const drawn: Box[] = [];
  setFont(ctx, `600 12px ${theme.font}`);
  ctx.textBaseline = 'middle';
  for (const label of strip.labels) {
    const [start, fullWidth] = pixelsOf(label, scale);
    if (fullWidth <= 2 * textPadding) continue;
    const colors = theme.hues[label.isUserCode ? strip.hue : grayHue];
    // Separates the slice from the next one.
    ctx.fillStyle = colors.calling;
    ctx.fillRect(start + fullWidth - 1, top, 1, height);

    const [left, width] = widestStretch([start, fullWidth], obstacles);
    const text = fittingText(ctx, label.texts, width - 2 * textPadding);
    if (text === '') continue;
    const box = {
      x: left + textPadding + 1,
      y: top + Math.round((height - tagHeight) / 2),
      width: textWidth(ctx, text),
      height: tagHeight,
    };
    const isOnFill = solid.subarray(Math.max(0, box.x), box.x + box.width).every((each) => each >= height - solidSlack);
    // A name can't be read on columns of different heights, or on the patterns of states.
    ctx.fillStyle = colors.idle;
    if (!isOnFill) ctx.fillRect(box.x - 2, box.y, box.width + 4, box.height);
    ctx.fillStyle = isOnFill ? colors.text : theme.foreground;
    ctx.fillText(text, box.x, top + height / 2 + 0.5);
    drawn.push(box);
  }
  return drawn;
}

/** Ends just outside of the canvas, so that no edge appears where an interval continues. */
export function pixelsOf({ from, to }: Interval, scale: Scale): Stretch {
  const left = Math.max(-1, Math.round(xOf(scale, from)));
  return [left, Math.min(scale.width + 1, Math.round(xOf(scale, to))) - left];
}

function marksOfRow(marks: Tile['marks'], row: number, scale: Scale): readonly number[] {
  const places = new Set<number>();
  for (let i = 0; i < marks.at.length; i++) if (marks.row[i] === row) places.add(Math.round(xOf(scale, marks.at[i])));
  return [...places].sort((a, b) => a - b);
}

function widestStretch([left, width]: Stretch, obstacles: readonly number[]): Stretch {
  const edges = [left, ...obstacles.filter((x) => x > left && x < left + width), left + width];
  const stretches = edges.slice(1).map((right, at): Stretch => [edges[at], right - edges[at]]);
  return stretches.reduce((widest, each) => (each[1] > widest[1] ? each : widest));
}

/** @param texts - the longest first */
function fittingText(ctx: CanvasRenderingContext2D, texts: readonly string[], room: number): string {
  const whole = texts.find((text) => textWidth(ctx, text) <= room);
  return whole ?? (room < minShortenedWidth ? '' : fitText(ctx, texts.at(-1)!, room));
}
