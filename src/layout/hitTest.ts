// Finds the item of a tile at a given point.

import type { LaneIndex } from '../model/trace/indexes.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { Tile } from './geometry.ts';
import { isLevel } from './spanName.ts';

export interface TilePoint {
  readonly atNs: Nanoseconds;
  readonly row: number;
  /** Maximum horizontal distance between the point and the item. */
  readonly reachNs: Nanoseconds;
}

export type Hit =
  /** `index` refers to the trace's table of that kind. A strip stands for its longest slice. */
  | { readonly kind: ItemKind; readonly index: number }
  /** `index` is the counter's lane. `atNs` is the middle of the sample, so that all points of a sample give the same hit. */
  | { readonly kind: 'counter'; readonly index: LaneIndex; readonly atNs: Nanoseconds };

type ItemKind = 'event' | 'slice' | 'span' | 'task' | 'wait';

/**
 * Returns the nearest item within reach. Items drawn on top come first: mark, failure, slice or strip, span, wait, counter. Among items
 * of one kind, the nearest in time wins, then the shortest. Ignores messages, whose lines only the view knows. O(items of the tile).
 */
export function hitTest(tile: Tile, point: TilePoint): Hit | null {
  const { marks, failures, waits } = tile;
  return (
    hitOf('event', marks.event, nearest({ from: marks.at, to: marks.at, row: marks.row }, tile, point)) ??
    hitOf('task', failures.task, nearest({ from: failures.at, to: failures.at, row: failures.row }, tile, point)) ??
    hitThread(tile, point) ??
    hitSlice(tile, point) ??
    hitSpan(tile, point) ??
    hitOf('wait', waits.wait, nearest(waits, tile, point)) ??
    hitCounter(tile, point)
  );
}

interface Intervals {
  readonly from: Float32Array;
  readonly to: Float32Array;
  /** Absent if all are on the point's row. */
  readonly row?: Uint32Array;
}

interface Nearest {
  readonly position: number;
  readonly distance: number;
  readonly width: number;
}

function nearest(intervals: Intervals, tile: Tile, point: TilePoint): Nearest | null {
  const at = point.atNs - tile.originNs;
  let best: Nearest | null = null;
  for (let i = 0; i < intervals.from.length; i++) {
    if (intervals.row !== undefined && intervals.row[i] !== point.row) continue;
    const distance = Math.max(0, intervals.from[i] - at, at - intervals.to[i]);
    if (distance > point.reachNs) continue;
    const width = intervals.to[i] - intervals.from[i];
    if (best === null || distance < best.distance || (distance === best.distance && width < best.width))
      best = { position: i, distance, width };
  }
  return best;
}

function hitOf(kind: ItemKind, indexes: Uint32Array, found: Nearest | null): Hit | null {
  return found === null ? null : { kind, index: indexes[found.position] };
}

/** The nearest slice on the strip of a thread. User code wins over the code that called it. */
export function hitThread(tile: Tile, point: TilePoint): Hit | null {
  const strip = tile.threads.find(({ row }) => row === point.row);
  if (strip === undefined) return null;
  const [user, busy] = [nearest(strip.user, tile, point), nearest(strip.busy, tile, point)];
  const isUserNearer = user !== null && (busy === null || user.distance <= busy.distance);
  return isUserNearer ? hitOf('slice', strip.user.slice, user) : hitOf('slice', strip.busy.slice, busy);
}

/** Levels come last, because they cover whole rows. */
export function hitSpan(tile: Tile, point: TilePoint): Hit | null {
  const { spans } = tile;
  const withoutLevels = { ...spans, from: spans.from.map((from, i) => (isLevel(spans.kind[i]) ? Infinity : from)) };
  return hitOf('span', spans.span, nearest(withoutLevels, tile, point) ?? nearest(spans, tile, point));
}

function hitSlice(tile: Tile, point: TilePoint): Hit | null {
  const slice = nearest(tile.slices, tile, point);
  const strip = nearest(tile.strips, tile, point);
  const isSliceNearer = slice !== null && (strip === null || slice.distance <= strip.distance);
  return isSliceNearer ? hitOf('slice', tile.slices.slice, slice) : hitOf('slice', tile.strips.slice, strip);
}

function hitCounter(tile: Tile, point: TilePoint): Hit | null {
  const found = nearest(tile.counters, tile, point);
  if (found === null) return null;
  const { lane, from } = tile.counters;
  return { kind: 'counter', index: lane[found.position], atNs: tile.originNs + from[found.position] + found.width / 2 };
}
