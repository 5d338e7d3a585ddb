// Screen coordinates of message arrows.

import type { Tile } from '../../src/layout/geometry.ts';
import { middleOf, type Scale } from './scale.ts';

export interface ArrowEnds {
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

const stubLength = 22;
export const maxBend = 60;

/** The ends of arrow `i`. If one side of the message is unknown, the arrow is a short stub at the other. */
export function arrowEnds(tile: Tile, i: number, scale: Scale): ArrowEnds {
  const { from, fromRow, to, toRow } = tile.arrows;
  const origin = (tile.originNs - scale.fromNs) / scale.nsPerPixel;
  const sender = fromRow[i];
  const receiver = toRow[i];
  const x0 = origin + from[i] / scale.nsPerPixel;
  const x1 = origin + to[i] / scale.nsPerPixel;
  if (sender < 0) return { x0: x1 - stubLength, y0: middleOf(scale, receiver) - 9, x1, y1: middleOf(scale, receiver) };
  if (receiver < 0) return { x0, y0: middleOf(scale, sender), x1: x0 + stubLength, y1: middleOf(scale, sender) - 9 };
  return { x0, y0: middleOf(scale, sender), x1, y1: middleOf(scale, receiver) };
}

export function isOnScreen(ends: ArrowEnds, scale: Scale): boolean {
  return (
    Math.max(ends.x0, ends.x1) >= -stubLength &&
    Math.min(ends.x0, ends.x1) <= scale.width + stubLength &&
    Math.max(ends.y0, ends.y1) >= 0 &&
    Math.min(ends.y0, ends.y1) <= scale.height
  );
}

/** Horizontal distance from each end of an arrow to its Bézier control point. */
export function bendOf({ x0, x1 }: ArrowEnds): number {
  return Math.min(Math.max(Math.abs(x1 - x0) / 2, 8), maxBend);
}

/** True for stubs, and for messages whose sender and receiver share a row. */
export function staysInRow({ y0, y1 }: ArrowEnds): boolean {
  return Math.abs(y1 - y0) < stubLength / 2;
}
