// Collects the spans of a tile: garbage collection, stalls, measures and gaps on the row of their thread, activities in their lanes.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { LaneIndex, SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { codeOf, spanKinds } from '../../model/vocabulary.ts';
import { isFailedActivity } from '../activityRows.ts';
import { FloatColumn } from '../columns.ts';
import { fairLimit } from '../fairLimit.ts';
import type { Tile } from '../geometry.ts';
import type { OwnRows } from '../rows/rowLayout.ts';
import { type RowLayout, rowOfLane, rowOfThread, trackOfActivity } from '../rows.ts';
import { spanName } from '../spanName.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { TileNames } from './tileNames.ts';
import { offsetIn, type TileWindow } from './tileWindow.ts';

const gc = codeOf(spanKinds, 'gc');
/** Maximum number of spans in a tile. More would not be distinguishable. All rows get a fair share. */
const maxSpans = 2_000;

/** If several spans of one kind start in the same pixel, keeps only the longest. If a row has too many spans, drops the shortest. */
export function gatherSpans(index: TraceIndex, layout: RowLayout, window: TileWindow, names: TileNames): Tile['spans'] {
  const { spans } = index.trace;
  const columns = {
    from: new FloatColumn(),
    to: new FloatColumn(),
    row: new IntegerColumn(),
    kind: new IntegerColumn(),
    outcome: new IntegerColumn(),
    span: new IntegerColumn(),
    name: new IntegerColumn(),
  };
  const rows = layout.own?.swimLanes?.activities ? listedSpansByRow(index, layout.own, window) : spansByRow(index, layout, window);
  const sizes = Array.from(rows.values(), (list) => list.length);
  const limit = fairLimit(sizes, maxSpans);
  for (const [row, list] of rows) {
    for (const span of keepLongest(index, list, limit)) {
      columns.from.push(offsetIn(window, spans.startNs.at(span)));
      columns.to.push(offsetIn(window, endOfSpan(index, span)));
      columns.row.push(row);
      columns.kind.push(spans.kind[span]);
      columns.outcome.push(spans.outcome[span]);
      columns.span.push(span);
      columns.name.push(names.indexOf(nameOnBar(index, layout, row, span)));
    }
  }
  return {
    from: columns.from.take(),
    to: columns.to.take(),
    row: columns.row.take(),
    kind: columns.kind.takeBytes(),
    outcome: columns.outcome.takeBytes(),
    span: columns.span.take(),
    name: columns.name.take(),
  };
}

/** A row with a caption has the name in its label. */
function nameOnBar({ trace }: TraceIndex, { rows, own }: RowLayout, row: number, span: SpanIndex): string {
  if (rows[row].caption !== undefined) return '';
  return own?.rowOfSpan.has(span) ? exactNameOf(trace, span) : spanName(trace, span);
}

/** For the lanes of requests or tests. O(their spans), however many the run has. */
function listedSpansByRow(index: TraceIndex, { rowOfSpan }: OwnRows, window: TileWindow): ReadonlyMap<number, readonly number[]> {
  const isInTime = (span: SpanIndex): boolean =>
    index.trace.spans.startNs.at(span) <= window.toNs && endOfSpan(index, span) >= window.fromNs;
  const shown = [...rowOfSpan.keys()].filter((span) => isVisible(window, rowOfSpan.get(span)!) && isInTime(span));
  return Map.groupBy(shown, (span) => rowOfSpan.get(span)!);
}

/** The spans on each visible row. A collapsed process has those of all its threads. */
function spansByRow(index: TraceIndex, layout: RowLayout, window: TileWindow): ReadonlyMap<number, readonly number[]> {
  const byRow = new Map<number, IntegerColumn>();
  const gcRows = new Map<number, number>();
  const add = (row: number, span: SpanIndex): void => {
    if (!isVisible(window, row)) return;
    if (!byRow.has(row)) byRow.set(row, new IntegerColumn());
    byRow.get(row)!.push(span);
  };
  const addActivity = (span: SpanIndex, own: LaneIndex): void => {
    for (const lane of [own, index.trace.lanes[own].parent])
      if (!layout.hiddenBy.has(lane)) add(trackOfActivity(index, layout, span, lane), span);
  };
  for (const [thread, own] of index.spans.entries()) {
    if (own.items.length === 0) continue;
    const rows = rowsOfSpans(index, layout, thread, gcRows);
    const { kind, lane } = index.trace.spans;
    for (const span of own.items.subarray(own.firstEndingAfter(window.fromNs))) {
      if (index.trace.spans.startNs.at(span) > window.toNs) break;
      if (endOfSpan(index, span) < window.fromNs) continue;
      if (lane[span] < 0) add(rows.own, span);
      else addActivity(span, lane[span]);
      if (kind[span] === gc && rows.gc !== rows.own) add(rows.gc, span);
    }
  }
  return new Map(Array.from(byRow, ([row, spans]) => [row, longestPerPixel(index, window, spans.drain())]));
}

/** Returns `limit` spans, failed ones and then the longest, in their original order. */
function keepLongest(index: TraceIndex, spans: readonly number[], limit: number): readonly number[] {
  if (spans.length <= limit) return spans;
  const failed = (span: SpanIndex): number => Number(isFailedActivity(index.trace, span));
  const kept = new Set(spans.toSorted((a, b) => failed(b) - failed(a) || lengthOf(index, b) - lengthOf(index, a)).slice(0, limit));
  return spans.filter((span) => kept.has(span));
}

/**
 * Garbage collection appears on the row of the thread and on the system row of its process. `gcRows`: the known system rows by process; −1 if
 * it has none.
 */
function rowsOfSpans(
  index: TraceIndex,
  layout: RowLayout,
  thread: ThreadIndex,
  gcRows: Map<number, number>,
): { readonly own: number; readonly gc: number } {
  const { lanes, threads } = index.trace;
  const own = rowOfThread(index, layout, thread);
  const process = lanes[threads[thread].lane].parent;
  let gc = gcRows.get(process);
  if (gc === undefined) {
    const system =
      process < 0 ? undefined : index.children[process].find((lane) => lanes[lane].kind === 'system' && !index.groups.has(lane));
    gc = system === undefined || layout.hiddenBy.has(system) ? -1 : rowOfLane(layout, system);
    gcRows.set(process, gc);
  }
  return { own, gc: gc < 0 ? own : gc };
}

function isVisible(window: TileWindow, row: number): boolean {
  return row >= window.firstRow && row < window.endRow;
}

export function endOfSpan(index: TraceIndex, span: SpanIndex): number {
  const { spans, threads, header, spansUntilNs = header.durationNs } = index.trace;
  const end = spans.endNs.at(span);
  return Number.isNaN(end) ? Math.max(spans.startNs.at(span), threads[spans.thread[span]].replayedNs ?? spansUntilNs) : end;
}

function longestPerPixel(index: TraceIndex, window: TileWindow, spans: Uint32Array): number[] {
  const { startNs, kind, outcome } = index.trace.spans;
  const kept: number[] = [];
  /** By kind and outcome: the pixel of the last span kept, and its position in `kept`. */
  const last = new Map<number, { readonly cell: number; readonly position: number }>();
  for (const span of spans) {
    const key = (kind[span] << 8) | outcome[span];
    const cell = Math.floor(startNs.at(span) / window.stepNs);
    const before = last.get(key);
    if (before?.cell !== cell) last.set(key, { cell, position: kept.push(span) - 1 });
    else if (lengthOf(index, span) > lengthOf(index, kept[before.position])) kept[before.position] = span;
  }
  freeColumn(spans);
  return kept;
}

function lengthOf(index: TraceIndex, span: SpanIndex): number {
  return endOfSpan(index, span) - index.trace.spans.startNs.at(span);
}
