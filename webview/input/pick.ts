// Finds the timeline item under the pointer. Small items that are drawn on top, such as marks and arrows, have priority.

import type { Tile } from '../../src/layout/geometry.ts';
import { hitTest } from '../../src/layout/hitTest.ts';
import type { Selection } from '../../src/protocol/timelineSource.ts';
import { type ArrowEnds, arrowEnds, bendOf, maxBend } from '../draw/arrowEnds.ts';
import { type Pill, pillAt, placePills } from '../draw/pills.ts';
import { barHeightOf, middleOf, rowAt, type Scale, timeAt } from '../draw/scale.ts';

export type HitTarget = { readonly kind: 'selection'; readonly selection: Selection } | { readonly kind: 'pill'; readonly pill: Pill };

/** CSS pixels around an item in which the pointer still hits it. */
const tolerance = 4;

export function pickAt(tile: Tile, scale: Scale, x: number, y: number): HitTarget | null {
  const pill = pillAt(placePills(tile, scale), x, y);
  if (pill !== null) return { kind: 'pill', pill };
  const row = rowAt(scale, y);
  const hit = hitTest(tile, { atNs: timeAt(scale, x), row, reachNs: tolerance * scale.nsPerPixel });
  const isAtSliceHeight = Math.abs(y - middleOf(scale, row)) <= barHeightOf(scale, row) / 2 + 1;
  // Only marks and slices win over arrows: a wait can fill most of a row, and arrows that cross it must stay selectable.
  const winsOverArrows = isAtSliceHeight && (hit?.kind === 'event' || hit?.kind === 'slice');
  const selection = winsOverArrows ? hit : (pickArrow(tile, scale, x, y) ?? hit);
  return selection === null ? null : { kind: 'selection', selection };
}

function pickArrow(tile: Tile, scale: Scale, x: number, y: number): Selection | null {
  let best = -1;
  let nearest = tolerance;
  for (let i = 0; i < tile.arrows.count.length; i++) {
    if (tile.arrows.count[i] > 1) continue;
    const ends = arrowEnds(tile, i, scale);
    if (x < Math.min(ends.x0, ends.x1) - maxBend || x > Math.max(ends.x0, ends.x1) + maxBend) continue;
    if (y < Math.min(ends.y0, ends.y1) - tolerance || y > Math.max(ends.y0, ends.y1) + tolerance) continue;
    const distance = distanceToCurve(ends, x, y);
    if (distance >= nearest) continue;
    nearest = distance;
    best = i;
  }
  return best < 0 ? null : { kind: 'message', index: tile.arrows.message[best] };
}

/** Approximate distance to the Bézier curve that `drawArrow` draws, measured at 24 segments. */
function distanceToCurve(ends: ArrowEnds, x: number, y: number): number {
  const { x0, y0, x1, y1 } = ends;
  const bend = bendOf(ends);
  let nearest = Number.POSITIVE_INFINITY;
  let px = x0;
  let py = y0;
  for (let step = 1; step <= 24; step++) {
    const t = step / 24;
    const u = 1 - t;
    const qx = u ** 3 * x0 + 3 * u * u * t * (x0 + bend) + 3 * u * t * t * (x1 - bend) + t ** 3 * x1;
    const qy = u ** 3 * y0 + 3 * u * u * t * y0 + 3 * u * t * t * y1 + t ** 3 * y1;
    nearest = Math.min(nearest, distanceToSegment(px, py, qx, qy, x, y));
    px = qx;
    py = qy;
  }
  return nearest;
}

function distanceToSegment(ax: number, ay: number, bx: number, by: number, x: number, y: number): number {
  const length2 = (bx - ax) ** 2 + (by - ay) ** 2;
  const part = length2 === 0 ? 0 : Math.min(1, Math.max(0, ((x - ax) * (bx - ax) + (y - ay) * (by - ay)) / length2));
  return Math.hypot(ax + part * (bx - ax) - x, ay + part * (by - ay) - y);
}

/** The slice or strip of a row that is nearest to a time, for keyboard navigation between rows. */
export function nearestInRow(tile: Tile, row: number, timeNs: number): Selection | null {
  const at = timeNs - tile.originNs;
  let best: Selection | null = null;
  let nearest = Number.POSITIVE_INFINITY;
  for (const [list, indexes] of [
    [tile.slices, tile.slices.slice],
    [tile.strips, tile.strips.slice],
  ] as const) {
    for (let i = 0; i < list.from.length; i++) {
      if (list.row[i] !== row) continue;
      const distance = Math.max(list.from[i] - at, at - list.to[i], 0);
      if (distance >= nearest) continue;
      nearest = distance;
      best = { kind: 'slice', index: indexes[i] };
    }
  }
  return best;
}
