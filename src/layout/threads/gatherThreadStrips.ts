// Collects the strips of threads and bands for a tile.

import { unrecordedWorkIn } from '../../analysis/time/unrecordedWork.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { FloatColumn } from '../columns.ts';
import { type RowLayout, rowOfThread } from '../rows.ts';
import { PixelGrid } from '../tiles/pixelGrid.ts';
import { offsetIn, type TileWindow } from '../tiles/tileWindow.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { Track } from '../tracks/track.ts';
import { walkTrack } from '../tracks/walkTrack.ts';
import { gatherStates } from './gatherStates.ts';
import { labelSlices } from './labelSlices.ts';
import { sumTracks } from './sumTracks.ts';
import type { BusyColumns, Interval, ShareColumns, ThreadStrip } from './threadGeometry.ts';
import { lifeOf, maxAlive, mergeLives } from './threadLives.ts';

/** O(threads in the window's rows × pixels). */
export function gatherThreadStrips(index: TraceIndex, layout: RowLayout, window: TileWindow): readonly ThreadStrip[] {
  return [...Map.groupBy(index.trace.threads.keys(), (thread) => rowOfThread(index, layout, thread))]
    .filter(([row]) => row >= window.firstRow && row < window.endRow)
    .map(([row, threads]) => ({ row, hue: layout.rows[row].hue, ...gatherStrip(index, threads, window) }));
}

function gatherStrip(index: TraceIndex, threads: readonly ThreadIndex[], window: TileWindow): Omit<ThreadStrip, 'row' | 'hue'> {
  const inTile = <Item extends Interval>(items: readonly Item[]): Item[] =>
    items
      .filter(({ from, to }) => to >= window.fromNs && from <= window.toNs)
      .map((item) => ({ ...item, from: offsetIn(window, item.from), to: offsetIn(window, item.to) }));
  const lives = threads.map((thread) => lifeOf(index.trace, thread));
  const capacity = maxAlive(lives);
  const busyTracks = threads.map((thread) => index.trackOfThread(thread));
  const userTracks = threads.map((thread) => index.userTrackOfThread(thread));
  return {
    lives: inTile(mergeLives(lives, window.stepNs)),
    busy: gatherColumns(index, busyTracks, capacity, window),
    user: gatherColumns(index, userTracks, capacity, window),
    unrecorded: gatherUnrecorded(index, threads, capacity, window),
    states: gatherStates(index.trace, threads, capacity, window),
    labels: capacity === 1 ? inTile(threads.flatMap((thread) => labelSlices(index, thread, window))) : [],
  };
}

function gatherUnrecorded({ trace }: TraceIndex, threads: readonly ThreadIndex[], capacity: number, window: TileWindow): ShareColumns {
  const [from, to, share] = [new FloatColumn(), new FloatColumn(), new FloatColumn()];
  const samples = threads.flatMap((thread) => unrecordedWorkIn(trace.threads[thread], window.fromNs, window.toNs));
  if (samples.length > 0) {
    const grid = new PixelGrid(window);
    for (const work of samples) grid.addShare(work.fromNs, work.toNs, work.share / capacity);
    grid.visitStrips((fromNs, toNs, busyNs) => {
      from.push(offsetIn(window, fromNs));
      to.push(offsetIn(window, toNs));
      share.push(busyNs / (toNs - fromNs));
    });
  }
  return { from: from.take(), to: to.take(), share: share.take() };
}

function gatherColumns(index: TraceIndex, tracks: readonly Track[], capacity: number, window: TileWindow): BusyColumns {
  const [from, to, share, slice] = [new FloatColumn(), new FloatColumn(), new FloatColumn(), new IntegerColumn()];
  function add(fromNs: Nanoseconds, toNs: Nanoseconds, ranNs: Nanoseconds, longest: SliceIndex): void {
    from.push(offsetIn(window, fromNs));
    to.push(offsetIn(window, toNs));
    share.push(Math.min(1, ranNs / (toNs - fromNs || 1) / capacity));
    slice.push(longest);
  }
  if (tracks.length === 1) {
    walkTrack(tracks[0], window.fromNs, window.toNs, window.stepNs, {
      single: (item, fromNs, toNs) => add(fromNs, toNs, toNs - fromNs, item),
      merged: add,
    });
  } else {
    sumTracks(index, tracks, window).visitStrips(add);
  }
  return { from: from.take(), to: to.take(), share: share.take(), slice: slice.take() };
}
