// Reduces the messages of a window to a limited number of lines, without losing their count or the slowest of them.

import type { MessageIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { TileWindow } from '../tiles/tileWindow.ts';
import type { MessageLookup } from './messageLookup.ts';
import type { MessageRoute } from './messageRoute.ts';

export const maxLines = 1_500;
/** Limits the work for a band, whose routes share their lines. */
const maxRouteBins = 10_000;
const maxRefinement = 8;

/** The messages of a route in a window. */
export interface RouteTraffic {
  readonly route: MessageRoute;
  readonly fromRow: number;
  readonly toRow: number;
  /** The positions [first, end) of those that start in the window. */
  readonly first: number;
  readonly end: number;
  /** Those that are in flight when the window starts. */
  readonly earlier: Uint32Array;
}

export interface Line extends Pick<RouteTraffic, 'fromRow' | 'toRow'> {
  message: MessageIndex;
  count: number;
}

/** Every message is counted in exactly one line. Exceeds {@link maxLines} only if there are too many pairs of rows. */
export function binMessages(lookup: MessageLookup, traffic: readonly RouteTraffic[], window: TileWindow): Line[] {
  if (sizeOf(traffic) <= maxLines) return traffic.flatMap(separateLines);
  const byRows = [...Map.groupBy(traffic, ({ fromRow, toRow }) => `${fromRow} ${toRow}`).values()];
  const linesFor = (binNs: Nanoseconds): Line[] => byRows.flatMap((routes) => binnedLines(lookup, routes, window, binNs));
  const safeNs = chooseBin(byRows, window);
  const lines = linesFor(safeNs);
  // Bursts leave most bins empty. Each halving of the bins at most doubles the lines.
  const factor = Math.min(2 ** Math.floor(Math.log2(maxLines / lines.length)), maxRefinement, safeNs / window.stepNs);
  return factor > 1 ? linesFor(safeNs / factor) : lines;
}

function sizeOf(traffic: readonly RouteTraffic[]): number {
  return traffic.reduce((sum, { first, end, earlier }) => sum + end - first + earlier.length, 0);
}

function separateLines({ route, fromRow, toRow, first, end, earlier }: RouteTraffic): Line[] {
  return [...earlier, ...route.messages.subarray(first, end)].map((message) => ({ fromRow, toRow, message, count: 1 }));
}

function binCount({ fromNs, toNs }: TileWindow, binNs: Nanoseconds): number {
  return Math.ceil((toNs - fromNs) / binNs) + 1;
}

/** A power of two of pixels. Bins are aligned to trace time, so that panning doesn't change them. */
function chooseBin(byRows: readonly (readonly RouteTraffic[])[], window: TileWindow): Nanoseconds {
  const rowSizes = byRows.map(sizeOf);
  const routeSizes = byRows.flat().map((route) => sizeOf([route]));
  let binNs = window.stepNs;
  const used = (sizes: readonly number[]): number => sizes.reduce((sum, size) => sum + Math.min(size, binCount(window, binNs)), 0);
  while (binNs < window.toNs - window.fromNs && (used(rowSizes) > maxLines || used(routeSizes) > maxRouteBins)) binNs *= 2;
  return binNs;
}

/** Messages are binned by their start; those that start before the window, by their end. */
function binnedLines(lookup: MessageLookup, routes: readonly RouteTraffic[], window: TileWindow, binNs: Nanoseconds): Line[] {
  const [{ fromRow, toRow }] = routes;
  const lines = new Map<number, Line>();
  function add(bin: number, message: MessageIndex, count: number): void {
    const line = lines.get(bin) ?? { fromRow, toRow, message, count: 0 };
    if (lookup.latencyOf(message) > lookup.latencyOf(line.message)) line.message = message;
    line.count += count;
    lines.set(bin, line);
  }
  for (const { route, first, end, earlier } of routes) {
    for (const message of earlier) add(Math.floor(Math.min(lookup.endOf(message), window.toNs) / binNs), message, 1);
    for (let at = first; at < end;) {
      const bin = Math.floor(lookup.startOf(route.messages[at]) / binNs);
      const next = Math.min(end, Math.max(at + 1, route.positionAt((bin + 1) * binNs)));
      add(bin, route.slowestIn(at, next), next - at);
      at = next;
    }
  }
  return [...lines.values()];
}
