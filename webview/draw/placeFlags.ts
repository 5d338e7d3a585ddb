// Places the numbered flags of findings on the lanes, so that none covers another.

import type { Box } from '../../src/layout/diagram/shapes.ts';
import type { Row } from '../../src/layout/geometry.ts';
import type { CssPixels } from '../../src/model/units.ts';
import type { NumberedFinding } from '../../src/protocol/runStory.ts';
import { barTopOf, middleOf, type Scale, visibleRowRange, xOf } from './scale.ts';

export const flagSize = 20;
const textGap = 4;
/** Farther away, a flag would seem to mark something else. */
const shifts = [0, 1, 2, 3, -1, 4, -2, 5, -3, -4, -5];

export interface FlagPlace {
  /** The center of the flag. */
  readonly x: CssPixels;
  readonly y: CssPixels;
  /** The visible part of the evidence. */
  readonly top: CssPixels;
  readonly left: CssPixels;
  readonly right: CssPixels;
}

/** The centers at which a flag covers none of the texts of its row, the nearest first. */
function besideTexts(texts: readonly Box[], wanted: CssPixels): readonly CssPixels[] {
  const reach = flagSize / 2 + textGap;
  const isClear = (center: CssPixels): boolean => texts.every(({ x, width }) => center <= x - reach || center >= x + width + reach);
  const edges = texts.flatMap(({ x, width }) => [x - reach, x + width + reach]);
  const centers = [wanted, ...edges].flatMap((center) => [center, center + flagSize, center - flagSize]);
  return centers.filter(isClear).sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted));
}

/** For each flag, its place; null if its evidence is out of sight, or if earlier flags have taken the room around it. */
export function placeFlags(
  flags: readonly NumberedFinding['flag'][],
  rows: readonly Pick<Row, 'key' | 'kind' | 'callKeys'>[],
  scale: Scale,
  texts: readonly Box[] = [],
): (FlagPlace | null)[] {
  const { first, end } = visibleRowRange(scale);
  const rowOfKey = new Map<number, number>();
  for (let row = end - 1; row >= first; row--) for (const key of rows[row].callKeys ?? [rows[row].key]) rowOfKey.set(key, row);
  const placed: FlagPlace[] = [];
  const radius = flagSize / 2;
  return flags.map(({ fromNs, toNs, rowKeys }) => {
    const row = rowKeys.map((key) => rowOfKey.get(key)).find((each) => each !== undefined);
    const [left, right] = [Math.max(0, xOf(scale, fromNs)), Math.min(scale.width, xOf(scale, toNs))];
    if (row === undefined || left > right) return null;
    const y = Math.max(radius, rows[row].kind === 'thread' ? barTopOf(scale, row) : middleOf(scale, row));
    const wanted = Math.round(Math.min(Math.max(radius, left), scale.width - radius - 1));
    const isFree = (x: CssPixels): boolean =>
      placed.every((other) => Math.abs(other.x - x) >= flagSize || Math.abs(other.y - y) >= flagSize);
    const textsOfRow = texts.filter((text) => text.y < y + radius && text.y + text.height > y - radius);
    const clear = textsOfRow.length === 0 ? [] : besideTexts(textsOfRow, wanted);
    const x = [...clear, ...shifts.map((shift) => wanted + shift * flagSize)].find(
      (each) => each >= radius && each <= scale.width - radius && isFree(each),
    );
    if (x === undefined) return null;
    const place = { x, y, top: barTopOf(scale, row), left, right };
    placed.push(place);
    return place;
  });
}
