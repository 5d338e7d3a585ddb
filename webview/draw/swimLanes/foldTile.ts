// Converts a tile to folded time, so that all code that draws or picks its items can treat the axis as linear.

import { foldTime } from '../../../src/layout/folds.ts';
import type { Tile } from '../../../src/layout/geometry.ts';
import type { Interval } from '../../../src/layout/threads/threadGeometry.ts';
import type { Scale } from '../scale.ts';

type Offsets = Float32Array | Float64Array;

/** In a lane of its own, even the shortest run of a call should be easy to see and to click. */
const minRunPixels = 3;

/** Returns both as they are, unless they show swim-lanes. These have neither counters nor charts. */
export function foldTile(tile: Tile, screen: Scale): { readonly tile: Tile; readonly scale: Scale } {
  const { folds, ...linear } = screen;
  if (folds === undefined) return { tile, scale: screen };
  const originNs = foldTime(folds, tile.originNs);
  const fold = (offsetNs: number): number => foldTime(folds, tile.originNs + offsetNs) - originNs;
  const bars = <Table extends { readonly from: Offsets; readonly to: Offsets }>(table: Table, minPixels = 0): Table => {
    const from = table.from.map(fold);
    return { ...table, from, to: table.to.map((to, at) => Math.max(fold(to), from[at] + minPixels * screen.nsPerPixel)) };
  };
  const intervals = <Item extends Interval>(items: readonly Item[] = []): Item[] =>
    items.map((item) => ({ ...item, from: fold(item.from), to: fold(item.to) }));
  const threads = tile.threads.map((strip) => ({
    ...strip,
    lives: intervals(strip.lives),
    busy: bars(strip.busy),
    user: bars(strip.user),
    unrecorded: bars(strip.unrecorded),
    states: bars(strip.states),
    labels: [],
  }));
  return {
    scale: { ...linear, fromNs: foldTime(folds, screen.fromNs) },
    tile: {
      ...tile,
      originNs,
      threads,
      slices: bars(tile.slices, minRunPixels),
      strips: bars(tile.strips, minRunPixels),
      waits: bars(tile.waits),
      calls: bars(tile.calls),
      spans: bars(tile.spans, tile.threads.length === 0 ? minRunPixels : 0),
      messages: bars(tile.messages),
      ...(tile.wakeUps && { wakeUps: bars(tile.wakeUps) }),
      ...(tile.matches && { matches: bars(tile.matches) }),
      marks: { ...tile.marks, at: tile.marks.at.map(fold) },
      failures: { ...tile.failures, at: tile.failures.at.map(fold) },
      waitLabels: intervals(tile.waitLabels),
      runLabels: intervals(tile.runLabels),
    },
  };
}
