// Presents the rows that replay has written as the tables of a trace, without copying them.

import { Times } from '../../model/trace/times.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { GroupColumns } from './groupColumns.ts';
import type { GrowableColumns, TypedArray } from './growableColumns.ts';
import type { RunRows } from './runRows.ts';

export type RowTables = Pick<Trace, 'tasks' | 'slices' | 'waits' | 'events' | 'observations'>;

/** O(observations). */
export function viewTables({ tasks, slices, waits, events, observations }: Required<RunRows>, groupColumns: GroupColumns): RowTables {
  return {
    tasks: {
      ...viewColumns(tasks, 'kind', 'parent', 'createdNs', 'settledNs', 'outcome', 'createEvent', 'settleEvent', 'lastSlice', 'lastWait'),
      ...viewColumns(tasks, 'id', 'isObserved'),
      ...viewColumns(groupColumns, 'thread', 'lane', 'name', 'resource', 'source'),
      revision: groupColumns.revision,
    },
    slices: viewColumns(slices, 'task', 'previous', 'startNs', 'endNs', 'depth'),
    waits: viewColumns(waits, 'task', 'previous', 'startNs', 'readyNs', 'endNs', 'reason', 'source', 'wokenBy', 'awaited'),
    events: { ...viewColumns(events, 'timeNs', 'kind', 'task', 'name', 'source', 'cause', 'detail'), ranges: events.ranges },
    observations: observations.slice(),
  };
}

type View<Rows, Name extends keyof Rows> = { readonly count: number } & {
  readonly [Each in Name]: Rows[Each] extends Float64Array ? Times : Rows[Each];
};

/** The used part of some columns. */
export function viewColumns<Name extends string, Rows extends GrowableColumns & Record<Name, TypedArray>>(
  rows: Rows,
  ...names: Name[]
): View<Rows, Name> {
  const columns = names.map((name) => {
    const used = rows[name].subarray(0, rows.length);
    return [name, used instanceof Float64Array ? Times.view(used) : used];
  });
  return { count: rows.length, ...Object.fromEntries(columns) };
}
