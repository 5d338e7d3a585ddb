// The lines of messages on screen, for drawing and for hit testing.

import type { ThreadLines } from '../../../src/layout/threads/threadGeometry.ts';
import { barHeightOf, barTopOf, type Scale, xOf } from '../scale.ts';

export interface Segment {
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

export interface MessagePath {
  /** Index into the tile's messages. */
  readonly line: number;
  /** The visible parts, from the sender to the receiver. */
  readonly segments: readonly Segment[];
  /** The time in flight in pixels, including what is not visible. */
  readonly width: number;
  /** Whether one end is unknown. */
  readonly isStub: boolean;
}

const stubLength = 10;
const loopDepth = 8;
/** Lines end this far outside of the canvas, where their arrowheads are not visible. */
const margin = 10;

/** The visible lines, slowest first. */
export function messagePaths(
  { messages, originNs }: { readonly messages: ThreadLines; readonly originNs: number },
  scale: Scale,
): readonly MessagePath[] {
  const paths: MessagePath[] = [];
  const { from, to, fromRow, toRow } = messages;
  for (let line = 0; line < from.length; line++) {
    const x0 = xOf(scale, originNs + from[line]);
    const x1 = xOf(scale, originNs + to[line]);
    if (x1 < 0 || x0 > scale.width) continue;
    const segments = segmentsOf(x0, fromRow[line], x1, toRow[line], scale)
      .filter((segment) => isVisible(segment, scale))
      .map((segment) => clip(segment, scale));
    if (segments.length > 0) paths.push({ line, segments, width: x1 - x0, isStub: fromRow[line] < 0 || toRow[line] < 0 });
  }
  return paths;
}

/** A message from an unknown sender comes from above. One to an unknown receiver, or within a row, leaves downward. */
function segmentsOf(x0: number, fromRow: number, x1: number, toRow: number, scale: Scale): readonly Segment[] {
  const [fromTop, toTop] = [barTopOf(scale, fromRow), barTopOf(scale, toRow)];
  const y0 = fromTop + barHeightOf(scale, fromRow);
  if (fromRow < 0) return [{ x0: x1, y0: toTop - stubLength, x1, y1: toTop }];
  if (toRow < 0) return [{ x0, y0, x1: x0, y1: y0 + stubLength }];
  if (fromRow < toRow) return [{ x0, y0, x1, y1: toTop }];
  if (fromRow > toRow) return [{ x0, y0: fromTop, x1, y1: toTop + barHeightOf(scale, toRow) }];
  const slant = Math.min(loopDepth, (x1 - x0) / 2);
  const low = y0 + loopDepth;
  return [
    { x0, y0, x1: x0 + slant, y1: low },
    { x0: x0 + slant, y0: low, x1: x1 - slant, y1: low },
    { x0: x1 - slant, y0: low, x1, y1: y0 },
  ];
}

function isVisible({ x0, y0, x1, y1 }: Segment, { width, height }: Scale): boolean {
  return x1 > -margin && x0 < width + margin && Math.max(y0, y1) >= 0 && Math.min(y0, y1) <= height;
}

/** A canvas is slow and imprecise with coordinates in the millions. */
function clip(segment: Segment, { width }: Scale): Segment {
  const { x0, y0, x1, y1 } = segment;
  if (x0 >= -margin && x1 <= width + margin) return segment;
  const [left, right] = [Math.max(x0, -margin), Math.min(x1, width + margin)];
  const slope = (y1 - y0) / (x1 - x0);
  return { x0: left, y0: y0 + (left - x0) * slope, x1: right, y1: y0 + (right - x0) * slope };
}

export function distanceToSegment({ x0, y0, x1, y1 }: Segment, x: number, y: number): number {
  const squaredLength = (x1 - x0) ** 2 + (y1 - y0) ** 2;
  const part = Math.min(1, Math.max(0, ((x - x0) * (x1 - x0) + (y - y0) * (y1 - y0)) / (squaredLength || 1)));
  return Math.hypot(x0 + part * (x1 - x0) - x, y0 + part * (y1 - y0) - y);
}
