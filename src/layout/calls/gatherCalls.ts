// Collects the parts of a tile's slices in which their task was running something that it called.

import type { Tile } from '../geometry.ts';
import type { RowLayout } from '../rows.ts';
import { CallColumns } from '../tiles/rectangles.ts';
import type { TileWindow } from '../tiles/tileWindow.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { endOf } from '../tracks/track.ts';
import { walkTrack } from '../tracks/walkTrack.ts';

/** A pixel with several nested slices counts if they fill most of it. O(pixels of the slices × log slices). */
export function gatherCalls(index: TraceIndex, layout: RowLayout, window: TileWindow, shown: Tile['slices']): Tile['calls'] {
  const { slices, tasks } = index.trace;
  const calls = new CallColumns(window);
  shown.slice.forEach((slice, at) => {
    const row = shown.row[at];
    if (layout.rows[row].kind !== 'tasks' && layout.contents[row] !== 'runtime') return;
    const nested = index.sliceTracks.atDepth(index, tasks.thread[slices.task[slice]], slices.depth[slice] + 1);
    if (nested === undefined) return;
    const startNs = Math.max(window.fromNs, slices.startNs.at(slice));
    const endNs = Math.min(window.toNs, endOf(index.slices, slice));
    const add = (item: number, from: number, to: number): void => {
      // A recursive call can be on the same row, where it must not look like a pause of its function.
      const isOnRow = layout.contents[row] === 'collapsed' && tasks.lane[slices.task[item]] === layout.rows[row].lane;
      if (!isOnRow && from < endNs && to > startNs) calls.add(row, shown.hue[at], Math.max(from, startNs), Math.min(to, endNs));
    };
    walkTrack(nested, startNs, endNs, window.stepNs, {
      single: add,
      merged: (from, to, weight, longest) => weight > (to - from) / 2 && add(longest, from, to),
    });
  });
  return calls.take();
}
