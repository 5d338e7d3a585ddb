// Packs the columns of a trace that stays in memory, to half their size or less.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { narrowColumn } from '../../model/columns/narrowColumn.ts';
import { Times } from '../../model/trace/times.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { TypedArray } from './growableColumns.ts';

/** Keeps all indexes. The result stays valid when more records are replayed. O(rows). */
export function compactTrace(trace: Trace): Trace {
  const { tasks, slices, waits, events } = trace;
  return withTables(trace, {
    tasks: compactTable(tasks),
    slices: compactTable(slices),
    waits: compactTable(waits),
    events: compactTable(events),
  });
}

/** A copy of `trace` with these tables, which shares no list with the replay. */
export function withTables(trace: Trace, tables: Pick<Trace, 'tasks' | 'slices' | 'waits' | 'events'>): Trace {
  const ranges = trace.events.ranges.map((range) => ({ ...range }));
  const byThread = Map.groupBy(ranges, ({ thread }) => thread);
  return {
    ...trace,
    strings: [...trace.strings],
    threads: trace.threads.map((thread, at) => ({ ...thread, eventRanges: byThread.get(at) ?? [] })),
    ...tables,
    events: { ...tables.events, ranges },
  };
}

/** @param frees - whether to free each column of `table` as soon as it is copied */
export function compactTable<Table extends object>(table: Table, frees = false): Table {
  const columns = Object.entries(table).map(([name, column]) => {
    const copy = compactColumn(column);
    if (frees && column instanceof Times && copy !== column) column.free();
    else if (frees && ArrayBuffer.isView(column)) freeColumn(column as TypedArray);
    return [name, copy];
  });
  return Object.fromEntries(columns) as Table;
}

function compactColumn(column: unknown): unknown {
  if (column instanceof Times) return column.packed();
  if (column instanceof Int32Array || column instanceof Uint32Array || column instanceof Uint16Array) return narrowColumn(column);
  // The copy has no room for further rows.
  return ArrayBuffer.isView(column) ? (column as TypedArray).slice() : column;
}
