// Collects the counters of a tile as areas: one per step, or one per pixel with the mean and maximum if steps are narrower than pixels.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { LaneIndex } from '../../model/trace/indexes.ts';
import { FloatColumn } from '../columns.ts';
import type { Tile } from '../geometry.ts';
import type { RowLayout } from '../rows.ts';
import { offsetIn, type TileWindow } from '../tiles/tileWindow.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { type CounterLayer, type CounterTrack, isInHole } from './counterTracks.ts';

class CounterColumns {
  readonly from = new FloatColumn();
  readonly to = new FloatColumn();
  readonly row = new IntegerColumn();
  readonly lane = new IntegerColumn();
  readonly layer = new IntegerColumn();
  readonly base = new FloatColumn();
  readonly mean = new FloatColumn();
  readonly high = new FloatColumn();
}

/** O(rows × pixels × log samples), or less if there are fewer samples than pixels. */
export function gatherCounters(index: TraceIndex, layout: RowLayout, window: TileWindow): Tile['counters'] {
  const columns = new CounterColumns();
  for (let row = window.firstRow; row < window.endRow; row++) {
    const { lane } = layout.rows[row];
    const track = layout.contents[row] === 'counter' ? index.counters.of(lane) : undefined;
    if (track !== undefined) gatherTrack(track, window, row, lane, columns);
  }
  return {
    from: columns.from.take(),
    to: columns.to.take(),
    row: columns.row.take(),
    lane: columns.lane.take(),
    layer: columns.layer.takeBytes(),
    base: columns.base.take(),
    mean: columns.mean.take(),
    high: columns.high.take(),
  };
}

function gatherTrack(track: CounterTrack, window: TileWindow, row: number, lane: LaneIndex, columns: CounterColumns): void {
  const { layers, top } = track;
  const edges = edgesOf(layers, window);
  for (let cell = 0; cell + 1 < edges.length; cell++) {
    if (isInHole(track, edges[cell], edges[cell + 1])) continue;
    let base = 0;
    for (const [layer, { steps }] of layers.entries()) {
      const range = steps.range(edges[cell], edges[cell + 1]);
      if (range === null) continue;
      const mean = range.mean / top;
      // Layers above the lowest are not drawn where they are zero. The lowest marks the time range with data.
      if (layer === 0 || range.high > 0) {
        columns.from.push(offsetIn(window, Math.max(edges[cell], steps.startNs)));
        columns.to.push(offsetIn(window, Math.min(edges[cell + 1], steps.endNs)));
        columns.row.push(row);
        columns.lane.push(lane);
        columns.layer.push(layer);
        columns.base.push(Math.min(1, base));
        columns.mean.push(Math.min(1, base + mean));
        columns.high.push(Math.min(1, base + range.high / top));
      }
      base += mean;
    }
  }
}

/**
 * Boundaries of the areas: the steps, or a pixel grid if steps are closer together than pixels. The grid is aligned to trace time, so that
 * panning doesn't move it.
 */
function edgesOf(layers: readonly CounterLayer[], { fromNs, toNs, stepNs }: TileWindow): readonly number[] {
  const start = Math.max(fromNs, Math.min(...layers.map(({ steps }) => steps.startNs)));
  const end = Math.min(toNs, Math.max(...layers.map(({ steps }) => steps.endNs)));
  if (!(end > start)) return [];
  const bounds = layers.map(({ steps }) => [steps.stepAt(start) + 1, steps.stepAt(end) + 1] as const);
  const steps = bounds.reduce((sum, [first, last]) => sum + last - first, 0);
  if (steps * stepNs > end - start) return gridOf(start, end, stepNs);
  const inner = layers.flatMap(({ steps: own }, layer) => [...own.fromNs.subarray(...bounds[layer])]);
  return [...new Set([start, ...inner.sort((a, b) => a - b), end])];
}

function gridOf(start: number, end: number, stepNs: number): readonly number[] {
  const edges = [start];
  for (let cell = Math.floor(start / stepNs) + 1; cell * stepNs < end; cell++) edges.push(cell * stepNs);
  edges.push(end);
  return edges;
}
