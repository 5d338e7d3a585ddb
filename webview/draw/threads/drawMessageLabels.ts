// Labels slow messages in the gaps between strips, and says how many messages the lines stand for if not each has its own.

import { formatCount } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import type { Theme } from '../../theme/theme.ts';
import { barHeightOf, barTopOf, type Scale, visibleRowRange } from '../scale.ts';
import { setFont } from '../text.ts';
import { slowPaths, type VisibleMessages } from './drawMessages.ts';
import type { MessagePath } from './messagePaths.ts';
import { drawTag, fitsAmong, type Tag, tagFont, tagHeight, tagWidth } from './tags.ts';

const distance = 4;

/** @param taken - the labels that are already drawn */
export function drawMessageLabels(
  ctx: CanvasRenderingContext2D,
  messages: VisibleMessages,
  taken: readonly Tag[],
  scale: Scale,
  theme: Theme,
): void {
  setFont(ctx, tagFont(theme));
  const total = totalTag(ctx, messages, scale);
  if (total !== null) drawTag(ctx, total, theme.dim, theme);
  const tags = total === null ? [...taken] : [...taken, total];
  for (const path of slowPaths(messages)) {
    const text = messages.lines.labels[path.line];
    if (text === undefined) continue;
    const places = placesBeside(path, { text, width: tagWidth(ctx, text) }, messages, scale);
    const [best] = places
      .filter((place) => fitsAmong(place, tags, scale) && !coversStrip(place, scale))
      .map((tag) => ({ tag, covered: coveredLines(tag, messages) }))
      .sort((a, b) => a.covered - b.covered);
    if (best === undefined) continue;
    tags.push(best.tag);
    drawTag(ctx, best.tag, theme.foreground, theme);
  }
}

/** The gaps between the strips of a low view have no room for a label. */
function coversStrip({ top }: Tag, scale: Scale): boolean {
  const { first, end } = visibleRowRange(scale);
  for (let row = first; row < end; row++) {
    const overlap = Math.min(top + tagHeight, bottomOf(scale, row)) - Math.max(top, barTopOf(scale, row));
    if (scale.rows[row].kind === 'thread' && overlap > 1) return true;
  }
  return false;
}

function coveredLines({ left, top, width }: Tag, { paths }: VisibleMessages): number {
  return paths.filter(({ segments }) => {
    const { x0, y0, x1, y1 } = segments[0];
    const part = (top + tagHeight / 2 - y0) / (y1 - y0);
    const x = x0 + part * (x1 - x0);
    return part >= 0 && part <= 1 && x >= left && x <= left + width;
  }).length;
}

/** Left and right of the line, in the gaps next to its ends. On the line if it is almost horizontal. */
function placesBeside({ line, segments }: MessagePath, tag: Pick<Tag, 'text' | 'width'>, { lines }: VisibleMessages, scale: Scale): Tag[] {
  const [fromRow, toRow] = [lines.fromRow[line], lines.toRow[line]];
  const [{ x0, y0 }, { x1, y1 }] = [segments[0], segments.at(-1)!];
  const at = (top: number, ...lefts: number[]): Tag[] => lefts.map((left) => ({ ...tag, left, top }));
  if (fromRow === toRow) return at(bottomOf(scale, toRow) + 1, x0 - distance - tag.width, x1 + distance, (x0 + x1 - tag.width) / 2);
  const xAt = (y: number): number => x0 + ((y - y0) * (x1 - x0)) / (y1 - y0);
  return (fromRow < toRow ? [toRow - 1, fromRow] : [toRow, fromRow - 1]).flatMap((rowAbove) => {
    const top = Math.round((bottomOf(scale, rowAbove) + barTopOf(scale, rowAbove + 1) - tagHeight) / 2);
    const [left, right] = [xAt(top), xAt(top + tagHeight)].sort((a, b) => a - b);
    const middle = (Math.max(0, left) + Math.min(scale.width, right) - tag.width) / 2;
    return right - left > tag.width ? at(top, middle) : at(top, left - distance - tag.width, right + distance);
  });
}

/** Below the lowest strip with messages. */
function totalTag(ctx: CanvasRenderingContext2D, { lines, paths }: VisibleMessages, scale: Scale): Tag | null {
  const count = paths.reduce((sum, { line }) => sum + lines.count[line], 0);
  if (count === paths.length && lines.omitted === 0) return null;
  const shown = t('Showing {0} of {1} messages', formatCount(paths.length), formatCount(count));
  const text = lines.omitted === 0 ? shown : `${shown} · ${t('{0} more in or near this range', formatCount(lines.omitted))}`;
  const lastRow = paths.reduce((last, { line }) => Math.max(last, lines.fromRow[line], lines.toRow[line]), 0);
  const width = tagWidth(ctx, text);
  return { text, width, left: scale.width - width - distance, top: Math.min(bottomOf(scale, lastRow) + 1, scale.height - tagHeight) };
}

function bottomOf(scale: Scale, row: number): number {
  return barTopOf(scale, row) + barHeightOf(scale, row);
}
