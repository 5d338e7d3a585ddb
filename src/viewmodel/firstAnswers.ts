// Computes the first answers of a run in advance, for windows of any size.

import { foldWindow, withMargins } from '../layout/folds.ts';
import type { Tile } from '../layout/geometry.ts';
import type { RowLayout, ViewHeight } from '../layout/rows/rowLayout.ts';
import { layoutRows, newViewOptions } from '../layout/rows.ts';
import { layoutTile } from '../layout/tile.ts';
import { spanOf } from '../layout/timeWindow.ts';
import { TraceIndex } from '../layout/traceIndex.ts';
import type { RecordedRun } from '../model/stored/recordedRun.ts';
import { divideRun, maxLoadedRecords } from '../model/trace/excerpt.ts';
import { type FirstAnswers, firstWindow, minimapColumns } from '../protocol/firstAnswers.ts';
import { firstViewOf } from '../protocol/firstView.ts';
import { maxRecordsAtOnce, recordsPerThread, replayFirstPart } from './firstPart.ts';
import { minimapOf, viewStartOf } from './minimap.ts';
import { overviewOf, rowListOf, type TraceOrigin } from './overview.ts';
import { layoutSwimLanes } from './own/ownLanes.ts';
import { traitsOf } from './runTraits.ts';

/** In CSS pixels: a usual width of the lanes, and the greatest height of the window. */
const tileSizes: Readonly<Record<ViewHeight, { readonly width: number; readonly height: number }>> = {
  low: { width: 900, height: 860 },
  normal: { width: 1200, height: 1600 },
  tall: { width: 2400, height: 4400 },
};

/**
 * Replays at most {@link maxRecordsAtOnce} records. Empty if that is not enough, because the run has too many threads, and if a new view
 * does not start with the timeline.
 */
export function computeFirstAnswers(run: RecordedRun): ReadonlyMap<ViewHeight, FirstAnswers> {
  if (run.threads.length * recordsPerThread > maxRecordsAtOnce) return new Map();
  const { trace, origin } = replayFirstPart(run, divideRun(run, maxLoadedRecords).at(-1)!);
  if (firstViewOf(traitsOf(trace)) === 'messages') return new Map();
  const index = new TraceIndex(trace);
  return new Map((Object.keys(tileSizes) as ViewHeight[]).map((height) => [height, firstAnswersOf(index, origin, height)]));
}

export function firstAnswersOf(index: TraceIndex, origin: TraceOrigin, viewHeight: ViewHeight): FirstAnswers {
  const options = { ...newViewOptions, viewHeight };
  const layout = layoutSwimLanes(index, origin, options) ?? layoutRows(index, options);
  return {
    overview: overviewOf(index.trace, origin),
    minimap: minimapOf(index, minimapColumns),
    list: rowListOf(origin, layout, 1),
    tile: firstTileOf(index, origin, layout),
    maxHeight: tileSizes[viewHeight].height,
  };
}

export function firstTileOf(index: TraceIndex, origin: TraceOrigin, layout: RowLayout): Tile {
  const { viewHeight } = layout.options;
  const { width, height } = tileSizes[viewHeight ?? 'normal'];
  const window = firstWindow(overviewOf(index.trace, origin), viewStartOf(index));
  const { rows, own } = layout;
  // The latest requests are at the end of their list.
  const top = own?.swimLanes?.activities?.kind === 'served' ? (rows.at(-1)?.y ?? 0) - height : 0;
  const firstRow = Math.max(
    0,
    rows.findIndex(({ y }) => y >= top),
  );
  const endRow = rows.findLastIndex(({ y }) => y <= top + height) + 1;
  const shown = own?.swimLanes?.activities ? foldWindow(withMargins(own.swimLanes.folds, own.swimLanes.durationNs), window) : window;
  return layoutTile(index, layout, { ...window, firstRow, endRow, nsPerPixel: spanOf(shown) / width });
}
