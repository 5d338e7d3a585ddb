// Collects the spans of a tile: garbage collection, stalls, measures and gaps, drawn over the row of their thread.

import type { SpanIndex, ThreadIndex } from '../model/indexes.ts';
import { codeOf, spanKinds } from '../model/vocabulary.ts';
import { FloatColumn, IntegerColumn } from './columns.ts';
import { fairLimit } from './fairLimit.ts';
import type { Tile } from './geometry.ts';
import { type RowLayout, rowOfLane, rowOfThread } from './rows.ts';
import type { TileNames } from './tileNames.ts';
import { offsetIn, type TileWindow } from './tileWindow.ts';
import type { TraceIndex } from './traceIndex.ts';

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
    span: new IntegerColumn(),
    name: new IntegerColumn(),
  };
  const rows = spansByRow(index, layout, window);
  const limit = fairLimit(
    [...rows.values()].map((list) => list.length),
    maxSpans,
  );
  for (const [row, list] of rows) {
    for (const span of keepLongest(index, list, limit)) {
      columns.from.push(offsetIn(window, spans.startNs.at(span)));
      columns.to.push(offsetIn(window, endOfSpan(index, span)));
      columns.row.push(row);
      columns.kind.push(spans.kind[span]);
      columns.span.push(span);
      columns.name.push(names.indexOf(index.trace.strings[spans.name[span]]));
    }
  }
  return {
    from: columns.from.take(),
    to: columns.to.take(),
    row: columns.row.take(),
    kind: columns.kind.takeBytes(),
    span: columns.span.take(),
    name: columns.name.take(),
  };
}

/** The spans on each visible row. A collapsed process has those of all its threads. */
function spansByRow(index: TraceIndex, layout: RowLayout, window: TileWindow): ReadonlyMap<number, readonly number[]> {
  const byRow = new Map<number, number[]>();
  const gcRows = new Map<number, number>();
  for (const [thread, own] of index.spans.entries()) {
    if (own.items.length === 0) continue;
    const rows = rowsOfSpans(index, layout, thread, gcRows);
    const visible = [...new Set([rows.own, rows.gc])].filter((row) => isVisible(window, row));
    if (visible.length === 0) continue;
    const found = longestPerPixel(index, window, own.items, own.firstEndingAfter(window.fromNs));
    for (const row of visible) {
      const shown = row === rows.own ? found : found.filter((span) => index.trace.spans.kind[span] === gc);
      const list = byRow.get(row);
      if (list === undefined) byRow.set(row, shown);
      else for (const span of shown) list.push(span);
    }
  }
  return byRow;
}

/** Returns the `limit` longest spans, in their original order. */
function keepLongest(index: TraceIndex, spans: readonly number[], limit: number): readonly number[] {
  if (spans.length <= limit) return spans;
  const kept = new Set(spans.toSorted((a, b) => lengthOf(index, b) - lengthOf(index, a)).slice(0, limit));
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
    gc = system === undefined ? -1 : rowOfLane(layout, system);
    gcRows.set(process, gc);
  }
  return { own, gc: gc < 0 ? own : gc };
}

function isVisible(window: TileWindow, row: number): boolean {
  return row >= window.firstRow && row < window.endRow;
}

export function endOfSpan(index: TraceIndex, span: SpanIndex): number {
  const end = index.trace.spans.endNs.at(span);
  return Number.isNaN(end) ? index.trace.header.durationNs : end;
}

function longestPerPixel(index: TraceIndex, window: TileWindow, items: Uint32Array, first: number): number[] {
  const { startNs, kind } = index.trace.spans;
  const kept: number[] = [];
  /** By kind: the pixel of the last span kept, and its position in `kept`. */
  const last = new Map<number, { readonly cell: number; readonly position: number }>();
  for (let i = first; i < items.length && startNs.at(items[i]) <= window.toNs; i++) {
    const span = items[i];
    if (endOfSpan(index, span) < window.fromNs) continue;
    const cell = Math.floor(startNs.at(span) / window.stepNs);
    const before = last.get(kind[span]);
    if (before?.cell !== cell) last.set(kind[span], { cell, position: kept.push(span) - 1 });
    else if (lengthOf(index, span) > lengthOf(index, kept[before.position])) kept[before.position] = span;
  }
  return kept;
}

function lengthOf(index: TraceIndex, span: SpanIndex): number {
  return endOfSpan(index, span) - index.trace.spans.startNs.at(span);
}
