// Builds a tile: everything to draw in a window of rows and time, at the level of detail of its resolution.

import type { Nanoseconds } from '../model/units.ts';
import { gatherCharts } from './calls/gatherCharts.ts';
import { gatherFailures } from './calls/gatherFailures.ts';
import { gatherWakeUps } from './calls/gatherWakeUps.ts';
import { labelRuns, labelWaits } from './calls/labelWaits.ts';
import { gatherCounters } from './counters/gatherCounters.ts';
import type { Tile, TileRequest } from './geometry.ts';
import { findPinnedRows } from './rows/pinnedRows.ts';
import type { RowLayout } from './rows.ts';
import { gatherLifeLines } from './threads/gatherLifeLines.ts';
import { gatherMessages } from './threads/gatherMessages.ts';
import { gatherThreadStrips } from './threads/gatherThreadStrips.ts';
import { gatherMarks } from './tiles/gatherMarks.ts';
import { gatherRow } from './tiles/gatherRow.ts';
import { gatherSpans } from './tiles/gatherSpans.ts';
import type { Highlights } from './tiles/highlights.ts';
import { CallColumns, SliceColumns, StripColumns, WaitColumns } from './tiles/rectangles.ts';
import { TileNames } from './tiles/tileNames.ts';
import type { TileWindow } from './tiles/tileWindow.ts';
import type { TraceIndex } from './traceIndex.ts';
import { endOf } from './tracks/track.ts';
import { walkTrack } from './tracks/walkTrack.ts';

/** Maximum width in pixels: wider than any screen. Limits the memory that a request can use. */
const maxColumns = 32_768;

/**
 * Slices at least a pixel wide are returned individually; each narrower slice is part of exactly one strip.
 * Rows outside the row list are empty. O(rows × (toNs − fromNs) ∕ nsPerPixel), independent of the number of events in the trace.
 */
export function layoutTile(index: TraceIndex, layout: RowLayout, request: TileRequest, matches?: Highlights): Tile {
  const pinned = findPinnedRows(layout.rows, layout.options.pinned).map((rows) =>
    gatherTile(index, layout, { ...request, ...rows }, matches),
  );
  return { ...gatherTile(index, layout, request, matches), pinned };
}

function gatherTile(index: TraceIndex, layout: RowLayout, request: TileRequest, matches?: Highlights): Tile {
  const window = windowOf(layout, request);
  const swimLanes = layout.own?.swimLanes;
  const names = new TileNames();
  const slices = new SliceColumns(window);
  const strips = new StripColumns(window);
  const waits = new WaitColumns(window);
  // Beside a long fold, a pixel is far less than the window divided by any number of columns. Such a run has few slices.
  const fine = swimLanes?.folds.length ? { ...window, stepNs: Math.max(1, request.nsPerPixel) } : window;
  for (let row = window.firstRow; row < window.endRow; row++) {
    const { lane, rowInGroup, hue, task } = layout.rows[row];
    const isLastOfLane = layout.rows[row + 1]?.lane !== lane;
    const [content, calls] = [layout.contents[row], layout.own?.calls.get(row)];
    gatherRow({ index, isLastOfLane, content, calls, lane, task, rowInGroup, hue, row, window: fine, slices, strips, waits });
  }
  const shown = slices.take();
  const shownWaits = waits.take();
  const messages = gatherMessages(index, layout, window);
  return {
    request,
    originNs: window.originNs,
    slices: shown,
    calls: gatherCalls(index, layout, fine, shown),
    failures: gatherFailures(index, layout, window),
    charts: gatherCharts(index, layout, window),
    strips: strips.take(),
    waits: shownWaits,
    waitLabels: labelWaits(index.trace, layout, fine, shownWaits),
    ...(swimLanes && { runLabels: labelRuns(index.trace, layout, fine, shown) }),
    ...(swimLanes && !swimLanes.activities && { wakeUps: gatherWakeUps(index.trace, layout.own!, window) }),
    spans: gatherSpans(index, layout, fine, names),
    threads: gatherThreadStrips(index, layout, window),
    messages,
    lifeLines: gatherLifeLines(index, layout, window),
    marks: gatherMarks(index, layout, window, names),
    counters: gatherCounters(index, layout, window),
    ...(matches && { matches: matches.gather(window), matchingMessages: messages.message.filter((each) => matches.messages[each] === 1) }),
    names: names.list,
  };
}

function windowOf(layout: RowLayout, request: TileRequest): TileWindow {
  const step = request.nsPerPixel > 0 ? request.nsPerPixel : Number.MIN_VALUE;
  const width = Math.max(step, request.toNs - request.fromNs);
  const clampRow = (row: number): number => Math.max(0, Math.min(layout.rows.length, Math.floor(row)));
  // Offsets are most precise near the origin. After hours of folded pauses, the latest requests need that.
  const latestNs = layout.own?.swimLanes?.activities && layout.rows.findLast(({ caption }) => caption)?.caption?.bar.fromNs;
  return {
    originNs: latestNs === undefined ? request.fromNs : Math.max(request.fromNs, Math.min(request.fromNs + width, latestNs)),
    fromNs: request.fromNs,
    toNs: request.fromNs + width,
    stepNs: Math.max(step, width / maxColumns) as Nanoseconds,
    firstRow: clampRow(request.firstRow),
    endRow: clampRow(request.endRow),
  };
}

/** A pixel with several nested slices counts if they fill most of it. O(pixels of the slices × log slices). */
function gatherCalls(index: TraceIndex, layout: RowLayout, window: TileWindow, shown: Tile['slices']): Tile['calls'] {
  const { slices, tasks } = index.trace;
  const calls = new CallColumns(window);
  shown.slice.forEach((slice, at) => {
    const row = shown.row[at];
    if (layout.rows[row].kind !== 'tasks' && layout.contents[row] !== 'runtime') return;
    const nested = index.sliceTracks.atDepth(index, tasks.thread[slices.task[slice]], slices.depth[slice] + 1);
    if (nested === undefined) return;
    const startNs = Math.max(window.fromNs, slices.startNs.at(slice), layout.own?.calls.get(row)?.fromNs ?? 0);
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
