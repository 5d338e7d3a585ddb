// Packs the columns of a trace that stays in memory, to about half their size.

import { Times } from '../../model/trace/times.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { TypedArray } from './growableColumns.ts';

export type CompactedTable = 'tasks' | 'slices' | 'waits' | 'events';

/**
 * Keeps all indexes. The result stays valid when more records are replayed. O(rows).
 * @param onCopied - may free the columns of that table in `trace`
 */
export function compactTrace(trace: Trace, onCopied?: (table: CompactedTable) => void): Trace {
  const compact = <Name extends CompactedTable>(name: Name): Trace[Name] => {
    const table = compactTable(trace[name]);
    onCopied?.(name);
    return table;
  };
  const ranges = trace.events.ranges.map((range) => ({ ...range }));
  const byThread = Map.groupBy(ranges, ({ thread }) => thread);
  return {
    ...trace,
    strings: [...trace.strings],
    threads: trace.threads.map((thread, at) => ({ ...thread, eventRanges: byThread.get(at) ?? [] })),
    tasks: compact('tasks'),
    slices: compact('slices'),
    waits: compact('waits'),
    events: { ...compact('events'), ranges },
  };
}

function compactTable<Table extends object>(table: Table): Table {
  return Object.fromEntries(Object.entries(table).map(([name, column]) => [name, compactColumn(column)])) as Table;
}

function compactColumn(column: unknown): unknown {
  if (column instanceof Times) return column.packed();
  if (column instanceof Uint32Array) return narrow(column);
  // The copy has no room for further rows.
  return ArrayBuffer.isView(column) ? (column as TypedArray).slice() : column;
}

/** Returns a copy, with 16 bits per value if all of them fit. */
function narrow(values: Uint32Array): Uint16Array | Uint32Array {
  for (let row = 0; row < values.length; row++) if (values[row] > 0xffff) return values.slice();
  return new Uint16Array(values);
}
