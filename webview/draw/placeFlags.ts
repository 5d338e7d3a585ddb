// Places the numbered flags of findings on the lanes, so that none covers another.

import type { Row } from '../../src/layout/geometry.ts';
import { pixelOf } from '../../src/layout/steps/drawSteps.ts';
import type { CssPixels } from '../../src/model/units.ts';
import type { NumberedFinding } from '../../src/protocol/runStory.ts';
import { barTopOf, middleOf, type Scale, visibleRowRange, xOf } from './scale.ts';
import { stepFrameOf } from './swimLanes/paintSteps.ts';

export const flagSize = 20;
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

/** In logical time, a flag moves to the right until it covers no step, whose words it would hide. */
function besideSteps(scale: Scale, row: number, wanted: CssPixels): CssPixels {
  const radius = flagSize / 2;
  const frame = scale.picture && stepFrameOf(scale);
  let x = wanted;
  for (const step of scale.picture?.steps ?? [])
    if (step.row === row && pixelOf(step.fromX, frame!) < x + radius) x = Math.max(x, pixelOf(step.toX, frame!) + radius);
  return x;
}

/** For each flag, its place; null if its evidence is out of sight, or if earlier flags have taken the room around it. */
export function placeFlags(
  flags: readonly NumberedFinding['flag'][],
  rows: readonly Pick<Row, 'key' | 'kind' | 'callKeys'>[],
  scale: Scale,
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
    const wanted = Math.round(Math.min(Math.max(radius, besideSteps(scale, row, left)), scale.width - radius - 1));
    const isFree = (x: CssPixels): boolean =>
      placed.every((other) => Math.abs(other.x - x) >= flagSize || Math.abs(other.y - y) >= flagSize);
    const x = shifts
      .map((shift) => wanted + shift * flagSize)
      .find((each) => each >= radius && each <= scale.width - radius && isFree(each));
    if (x === undefined) return null;
    const place = { x, y, top: barTopOf(scale, row), left, right };
    placed.push(place);
    return place;
  });
}
