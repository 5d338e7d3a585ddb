// Says which bars the caption of an arrow may lie on: only those of its own ends. On any other bar, it would seem to name that bar.
//
//     sender     ███░░░░░░░░██░░░░░       its own: the slice that sends, and the wait after it
//                  ╲
//     receiver   ░░░████  ████            its own: the wait that the arrow ends, and the slice that receives

import type { Tile } from '../../../src/layout/geometry.ts';
import { barHeightOf, barTopOf, type Scale, visibleRowRange, xOf } from '../scale.ts';
import { type Tag, tagHeight } from '../threads/tags.ts';

export interface Bar {
  readonly kind: 'run' | 'wait' | 'thread';
  readonly row: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The letters of a caption are smaller than its box by this much on each side, and positions are rounded. */
const slack = 2;

/** Those in view, by row and from left to right. */
export function barsOf(tile: Tile, scale: Scale): readonly Bar[] {
  const { first, end } = visibleRowRange(scale);
  const barOf = (kind: Bar['kind'], row: number, left: number, right: number): Bar => {
    const top = barTopOf(scale, row);
    return { kind, row, left, right, top, bottom: top + barHeightOf(scale, row) };
  };
  const ofTable = (kind: Bar['kind'], { from, to, row }: Tile['calls']): Bar[] =>
    Array.from(row, (each, at) => barOf(kind, each, xOf(scale, tile.originNs + from[at]), xOf(scale, tile.originNs + to[at])));
  const ofThreads = tile.threads.map(({ row }) => barOf('thread', row, 0, scale.width));
  return [...ofTable('run', tile.slices), ...ofTable('run', tile.strips), ...ofTable('wait', tile.waits), ...ofThreads]
    .filter(({ row, left, right }) => row >= first && row < end && right >= 0 && left <= scale.width)
    .sort((a, b) => a.row - b.row || a.left - b.left);
}

/** The slice at an end of an arrow, and the wait between it and the next slice for a send, or the previous one for a receive. */
export function barsAtEnd(bars: readonly Bar[], end: 'send' | 'receive', row: number, x: number): readonly Bar[] {
  const onRow = bars.filter((bar) => bar.row === row);
  const runs = onRow.filter(({ kind }) => kind === 'run');
  const waits = onRow.filter(({ kind }) => kind === 'wait');
  // The slice that follows a receive can be that of a later message, unless the call waits until then.
  const isWaiting = waits.some(({ left, right }) => left <= x && x <= right);
  const at = end === 'send' ? runs.findLastIndex(({ left }) => left <= x + slack) : runs.findIndex(({ right }) => right > x + slack);
  const touches = ({ left, right }: Bar): boolean => left - slack <= x && x <= right + slack;
  const ownRuns = at >= 0 && (touches(runs[at]) || (end === 'receive' && isWaiting)) ? [runs[at]] : [];
  const from = end === 'send' ? x : (runs.findLast(({ right }) => right <= x + slack)?.left ?? -Infinity);
  const to = end === 'send' ? (runs[at + 1]?.left ?? Infinity) : x;
  const ownWaits = waits.filter(({ left }) => left >= from - slack && left < to);
  return [...ownRuns, ...ownWaits, ...onRow.filter(({ kind }) => kind === 'thread')];
}

export function liesOn({ left, top, width }: Tag, bar: Bar): boolean {
  return left + slack < bar.right && left + width - slack > bar.left && top + slack < bar.bottom && top + tagHeight - slack > bar.top;
}
