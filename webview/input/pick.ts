// Finds the timeline item under the pointer.

import type { Row, Tile } from '../../src/layout/geometry.ts';
import { hitSpan, hitTest, hitThread } from '../../src/layout/hitTest.ts';
import { lineOfArrow } from '../../src/layout/steps/drawSteps.ts';
import type { TimeWindow } from '../../src/layout/timeWindow.ts';
import type { Selection } from '../../src/protocol/timelineSource.ts';
import { barHeightOf, middleOf, rowAt, type Scale, timeAt, xOf } from '../draw/scale.ts';
import { tileOfRow } from '../draw/stickyRows.ts';
import { foldTile } from '../draw/swimLanes/foldTile.ts';
import { isThicket } from '../draw/swimLanes/ownArrows.ts';
import { stepFrameOf } from '../draw/swimLanes/paintSteps.ts';
import { distanceToSegment, messagePaths, type Segment } from '../draw/threads/messagePaths.ts';
import { pickInSteps } from './pickStep.ts';

/** CSS pixels around an item in which the pointer still hits it. */
const tolerance = 4;

export function pickAt(whole: Tile, screen: Scale, x: number, y: number): Selection | null {
  if (screen.picture) return pickInSteps(screen.picture, screen, x, y, tolerance);
  return pickInTile(whole, screen, x, y) ?? pickCaption(screen, x, y);
}

/** The thin lines and the outline around a bar belong to its row, such as the time that a job has waited in its queue. */
function pickCaption(screen: Scale, x: number, y: number): Selection | null {
  const row = screen.rows[rowAt(screen, y)];
  if (row?.caption === undefined) return null;
  const { bar, lines = [], unreadFromNs = bar.fromNs } = row.caption;
  const isHit = ({ fromNs, toNs }: TimeWindow): boolean => x >= xOf(screen, fromNs) - tolerance && x <= xOf(screen, toNs) + tolerance;
  return [{ ...bar, fromNs: unreadFromNs }, ...lines].some(isHit) ? (selectionOfRow(row) ?? null) : null;
}

/** Undefined unless the row was chosen for one item. */
export function selectionOfRow({ message, item }: Pick<Row, 'message' | 'item'>): Selection | undefined {
  return message === undefined ? item : { kind: 'message', index: message };
}

function pickInTile(whole: Tile, screen: Scale, x: number, y: number): Selection | null {
  const row = rowAt(screen, y);
  const { tile, scale } = foldTile(tileOfRow(whole, row), screen);
  const point = { atNs: timeAt(scale, x), row, reachNs: tolerance * scale.nsPerPixel };
  const outside = Math.abs(y - middleOf(scale, row)) - barHeightOf(scale, row) / 2;
  if (screen.folds !== undefined) {
    // Arrows lie on top of the swim-lanes, but a short slice at their end must stay within reach.
    const hit = outside <= tolerance ? hitTest(tile, point) : null;
    const isBarOnTop = hit !== null && outside <= 0 && (hit.kind === 'slice' || isThicket(tile));
    return isBarOnTop ? hit : (pickMessage(tile, scale, x, y) ?? hit);
  }
  if (!tile.threads.some((strip) => strip.row === row)) return hitTest(tile, point) ?? pickMessage(tile, scale, x, y);
  // Marks are on the upper edge of a strip, spans just outside of it, and messages in the gaps.
  if (outside <= 0) return (y > middleOf(scale, row) ? hitThread(tile, point) : null) ?? hitTest(tile, point);
  return (outside <= tolerance ? hitSpan(tile, point) : null) ?? pickMessage(tile, scale, x, y);
}

function pickMessage(tile: Tile, scale: Scale, x: number, y: number): Selection | null {
  let best = -1;
  let nearest = tolerance;
  for (const { line, segments } of messagePaths(tile, scale)) {
    const distance = Math.min(...segments.map((segment) => distanceToSegment(segment, x, y)));
    if (distance >= nearest) continue;
    nearest = distance;
    best = line;
  }
  return best < 0 ? null : { kind: 'message', index: tile.messages.message[best] };
}

/** Whether the pointer is nearer to the head of a message's arrow than to its tail. */
export function isAtArrowhead(whole: Tile, screen: Scale, message: number, x: number, y: number): boolean {
  const segments = segmentsOf(tileOfRow(whole, rowAt(screen, y)), screen, message);
  if (segments.length === 0) return false;
  const { x0, y0 } = segments[0];
  const { x1, y1 } = segments.at(-1)!;
  return Math.hypot(x1 - x, y1 - y) < Math.hypot(x0 - x, y0 - y);
}

function segmentsOf(unfolded: Tile, screen: Scale, message: number): readonly Segment[] {
  if (screen.picture)
    return screen.picture.arrows.filter((arrow) => arrow.message === message).map((arrow) => lineOfArrow(arrow, stepFrameOf(screen)));
  const { tile, scale } = foldTile(unfolded, screen);
  return messagePaths(tile, scale).find(({ line }) => tile.messages.message[line] === message)?.segments ?? [];
}

/** The slice or strip of a row that is nearest to a time, for keyboard navigation between rows. */
export function nearestInRow(tile: Tile, row: number, timeNs: number): Selection | null {
  const at = timeNs - tile.originNs;
  let best: Selection | null = hitThread(tile, { atNs: timeNs, row, reachNs: Infinity });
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
