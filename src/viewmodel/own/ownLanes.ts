// Lays out the own lanes of an item, which replace all other rows.

import { layoutChosenRows } from '../../layout/rows/ownRows.ts';
import type { RowLayout, RowOptions } from '../../layout/rows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { tableKindOf } from '../table/tableSpans.ts';
import { raceRows } from './raceRows.ts';
import { stopRows } from './stopRows.ts';
import { waterfallRows } from './waterfallRows.ts';

/** Null if the options have no subject, or the trace no longer has it. */
export function layoutOwnLanes(index: TraceIndex, options: RowOptions, earlier?: RowLayout): RowLayout | null {
  const { subject } = options;
  const { tasks, spans } = index.trace;
  if (subject?.calls !== undefined) return layoutChosenRows(index, raceRows(index, subject.calls), options, earlier);
  if (subject?.kind === 'task' && subject.index < tasks.count)
    return layoutChosenRows(index, stopRows(index, subject.index), options, earlier);
  const isActivity = subject?.kind === 'span' && subject.index < spans.count && tableKindOf(spans, subject.index) !== undefined;
  return isActivity ? layoutChosenRows(index, waterfallRows(index, subject.index), options, earlier) : null;
}
