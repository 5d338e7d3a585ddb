// Computes the first answers of a run in advance, for windows of any size.

import { isAboutMessages } from '../analysis/nodes/aboutMessages.ts';
import type { ViewHeight } from '../layout/rows/rowLayout.ts';
import { defaultRowOptions, layoutRows } from '../layout/rows.ts';
import { layoutTile } from '../layout/tile.ts';
import { spanOf } from '../layout/timeWindow.ts';
import { TraceIndex } from '../layout/traceIndex.ts';
import type { RecordedRun } from '../model/stored/recordedRun.ts';
import { divideRun, maxLoadedRecords } from '../model/trace/excerpt.ts';
import { type FirstAnswers, firstWindow, minimapColumns } from '../protocol/firstAnswers.ts';
import { maxRecordsAtOnce, recordsPerThread, replayFirstPart } from './firstPart.ts';
import { minimapOf } from './minimap.ts';
import { overviewOf, type TraceOrigin, withKnownFacts } from './overview.ts';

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
  if (isAboutMessages(trace)) return new Map();
  const index = new TraceIndex(trace);
  return new Map((Object.keys(tileSizes) as ViewHeight[]).map((height) => [height, firstAnswersOf(index, origin, height)]));
}

export function firstAnswersOf(index: TraceIndex, origin: TraceOrigin, viewHeight: ViewHeight): FirstAnswers {
  const { width, height } = tileSizes[viewHeight];
  const overview = overviewOf(index.trace, origin);
  const minimap = minimapOf(index, minimapColumns);
  const window = firstWindow(overview, minimap);
  const layout = layoutRows(index, { ...defaultRowOptions, viewHeight });
  const endRow = layout.rows.findLastIndex(({ y }) => y <= height) + 1;
  const tile = layoutTile(index, layout, { ...window, firstRow: 0, endRow, nsPerPixel: spanOf(window) / width });
  return { overview, minimap, list: { rows: withKnownFacts(origin, layout), generation: 1 }, tile, maxHeight: height };
}
