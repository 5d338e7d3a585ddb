// Adds up the tracks of a band's threads. Wide windows of a finished trace are taken from sums that are computed once.

import { PixelGrid, type PixelRange } from '../tiles/pixelGrid.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { Track } from '../tracks/track.ts';

/** Fewer slices are added up in a few milliseconds. */
const minSlices = 50_000;
/** A window with finer pixels contains at most this number of slices for each, on average. */
const slicesPerCell = 16;

/** By the first track. */
const sums = new WeakMap<Track, { readonly tracks: readonly Track[]; readonly grid: PixelGrid }>();

export function sumTracks({ trace }: TraceIndex, tracks: readonly Track[], window: PixelRange): PixelGrid {
  const { ended, excerpt, durationNs } = trace.header;
  const canGrow = ended === null && (excerpt === null || excerpt.toNs >= excerpt.runNs);
  const slices = tracks.reduce((sum, { items }) => sum + items.length, 0);
  const fromNs = excerpt?.fromNs ?? 0;
  // Views request pixels that are a power of two wide.
  const stepNs = 2 ** Math.ceil(Math.log2(Math.max(1, ((durationNs - fromNs) * slicesPerCell) / slices)));
  if (canGrow || slices < minSlices || window.stepNs % stepNs !== 0) return gridOf(tracks, window);
  const grid = new PixelGrid(window);
  grid.addGrid(cachedGridOf(tracks, { fromNs, toNs: Math.max(fromNs, durationNs), stepNs }));
  return grid;
}

function cachedGridOf(tracks: readonly Track[], range: PixelRange): PixelGrid {
  const known = sums.get(tracks[0]);
  if (known?.tracks.length === tracks.length && known.tracks.every((track, at) => track === tracks[at])) return known.grid;
  const grid = gridOf(tracks, range);
  sums.set(tracks[0], { tracks, grid });
  return grid;
}

function gridOf(tracks: readonly Track[], range: PixelRange): PixelGrid {
  const grid = new PixelGrid(range);
  for (const track of tracks) grid.addTrack(track);
  return grid;
}
